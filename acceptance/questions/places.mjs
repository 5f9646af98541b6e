// SPDX-License-Identifier: Apache-2.0
// Questions about places. Distances are expected by the haversine formula, areas by the sides of great circles.

import {aggregate, ascending, column, counted, byCount, sorted} from './plain.mjs';

const EARTH_METERS = 6378100;
const CHICAGO = [-87.6298, 41.8781];
const BASEL = [7.5886, 47.5596];
const TAVEUNI = [179.99, -16.8];
const TRIANGLE = [[-97.5, 33.5], [-99.5, 28.8], [-94.2, 29.3]];

const point = (coordinates) => ({type: 'Point', coordinates});
const radians = (degrees) => degrees * Math.PI / 180;
const at = (theater) => theater.location.geo.coordinates;

function meters([lng1, lat1], [lng2, lat2]) {
  const half = (degrees) => Math.sin(radians(degrees) / 2) ** 2;
  const h = half(lat2 - lat1) + Math.cos(radians(lat1)) * Math.cos(radians(lat2)) * half(lng2 - lng1);
  return 2 * EARTH_METERS * Math.asin(Math.sqrt(h));
}

/** Whether a place is to the left of each edge of a convex ring that runs counterclockwise. */
function isInside(place, ring) {
  const vector = ([lng, lat]) => [
    Math.cos(radians(lat)) * Math.cos(radians(lng)), Math.cos(radians(lat)) * Math.sin(radians(lng)), Math.sin(radians(lat))];
  const p = vector(place);
  return ring.map(vector).every((a, i, all) => {
    const b = all[(i + 1) % all.length];
    return p[0] * (a[1] * b[2] - a[2] * b[1]) + p[1] * (a[2] * b[0] - a[0] * b[2]) + p[2] * (a[0] * b[1] - a[1] * b[0]) > 0;
  });
}

const theatersFrom = (theaters, place) =>
  sorted(theaters.map((theater) => ({theaterId: theater.theaterId, meters: meters(place, at(theater))})), 'meters', 'theaterId');
const citiesWithin = (cities, place, most) => cities.filter((city) => meters(place, city.place.coordinates) <= most);

export default [
  {
    text: 'Which theaters are between 10 and 60 km from Chicago, and how far?',
    ask: aggregate('theaters',
      {$geoNear: {near: point(CHICAGO), key: 'location.geo', distanceField: 'meters', minDistance: 10000, maxDistance: 60000}},
      {$project: {_id: 0, theaterId: 1, meters: 1}}, {$sort: {meters: 1, theaterId: 1}}),
    expect: ({theaters}) => theatersFrom(theaters, CHICAGO).filter((t) => t.meters >= 10000 && t.meters <= 60000),
  },
  {
    text: 'Which ten French cities are nearest to Basel?',
    ask: column('cities', 'name', {country: 'FR', place: {$near: {$geometry: point(BASEL)}}}, {limit: 10}),
    expect: ({cities}) => sorted(cities.filter(({country}) => country === 'FR')
      .map(({name, place}) => ({name, meters: meters(BASEL, place.coordinates)})), 'meters').slice(0, 10).map(({name}) => name),
  },
  {
    text: 'How many cities of each country are within 150 km of Basel?',
    ask: aggregate('cities', {$match: {place: {$geoWithin: {$centerSphere: [BASEL, 150000 / EARTH_METERS]}}}}, ...byCount('$country')),
    expect: ({cities}) => counted(citiesWithin(cities, BASEL, 150000).map(({country}) => country)),
  },
  {
    text: 'Which cities are within 900 km of Taveuni, on both sides of the antimeridian?',
    ask: column('cities', 'name', {place: {$nearSphere: {$geometry: point(TAVEUNI), $maxDistance: 900000}}}),
    expect: ({cities}) => ascending(citiesWithin(cities, TAVEUNI, 900000).map(({name}) => name)),
  },
  {
    text: 'Which theaters are in the Texas Triangle?',
    ask: column('theaters', 'theaterId',
      {'location.geo': {$geoIntersects: {$geometry: {type: 'Polygon', coordinates: [[...TRIANGLE, TRIANGLE[0]]]}}}}),
    expect: ({theaters}) => ascending(theaters.filter((theater) => isInside(at(theater), TRIANGLE)).map((t) => t.theaterId)),
  },
  {
    text: 'Which theaters does a map of Colorado show?',
    ask: column('theaters', 'theaterId', {'location.geo.coordinates': {$geoWithin: {$box: [[-109, 37], [-102, 41]]}}}),
    expect: ({theaters}) => ascending(theaters
      .filter((theater) => Math.abs(at(theater)[0] + 105.5) <= 3.5 && Math.abs(at(theater)[1] - 39) <= 2).map((t) => t.theaterId)),
  },
  {
    text: 'How far is the nearest theater from each city of Puerto Rico?',
    ask: aggregate('cities', {$match: {country: 'PR'}}, {$sort: {_id: 1}},
      {$lookup: {from: 'theaters', let: {here: '$place'}, as: 'nearest',
        pipeline: [{$geoNear: {near: '$$here', key: 'location.geo', distanceField: 'meters'}}, {$limit: 1}]}},
      {$project: {meters: {$first: '$nearest.meters'}}}),
    expect: ({cities, theaters}) => cities.filter(({country}) => country === 'PR')
      .map(({_id, place}) => ({_id, meters: Math.min(...theaters.map((theater) => meters(place.coordinates, at(theater))))})),
  },
];
