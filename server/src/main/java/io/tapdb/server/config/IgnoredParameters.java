// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import java.util.Set;

/**
 * The parameters that only tune parts of mongod which TapDB does not have. None that concerns
 * security, or what survives a failure, belongs here: unless TapDB has it, it stops the start.
 */
final class IgnoredParameters {
  /**
   * In paragraphs: diagnostics, memory, storage, sessions, indexes, queries, replication, pools.
   */
  private static final String TEXT =
      """
      diagnosticDataCollectionDirectoryPath diagnosticDataCollectionDirectorySizeMB
      diagnosticDataCollectionEnabled diagnosticDataCollectionEnableLatencyHistograms
      diagnosticDataCollectionFileSizeMB diagnosticDataCollectionPeriodMillis
      diagnosticDataCollectionSamplesPerChunk diagnosticDataCollectionSamplesPerInterimUpdate
      diagnosticDataCollectionVerboseTCMalloc aggregateOperationResourceConsumptionMetrics
      profileOperationResourceConsumptionMetrics reportOpWriteConcernCountersInServerStatus
      enableDetailedConnectionHealthMetricLogLines slowConnectionThresholdMillis maxLogSizeKB
      quiet traceExceptions traceWriteConflictExceptions heapProfilingEnabled
      heapProfilingSampleIntervalBytes suppressNoTLSPeerCertificateWarning
      disableNonSSLConnectionLogging disableNonTLSConnectionLogging

      tcmallocAggressiveMemoryDecommit tcmallocEnableBackgroundThread tcmallocMaxPerCPUCacheSize
      tcmallocMaxTotalThreadCacheBytes tcmallocReleaseRate disableJavaScriptJIT

      storageEngineConcurrencyAdjustmentAlgorithm storageEngineConcurrencyAdjustmentIntervalMillis
      storageEngineConcurrentReadTransactions storageEngineConcurrentWriteTransactions
      throughputProbingInitialConcurrency throughputProbingMaxConcurrency
      throughputProbingMinConcurrency wiredTigerConcurrentReadTransactions
      wiredTigerConcurrentWriteTransactions wiredTigerCursorCacheSize
      wiredTigerEngineRuntimeConfig wiredTigerEvictionDirtyMaxGB wiredTigerEvictionDirtyTargetGB
      wiredTigerFileHandleCloseIdleTime wiredTigerFileHandleCloseMinimum
      wiredTigerFileHandleCloseScanInterval wiredTigerMaxCacheOverflowSizeGB
      wiredTigerSessionCloseIdleTimeSecs journalCommitInterval

      maxTransactionLockRequestTimeoutMillis transactionTooLargeForCacheThreshold
      temporarilyUnavailableBackoffBaseMs temporarilyUnavailableMaxRetries
      logicalSessionRefreshMillis disableLogicalSessionCacheRefresh maxSessions
      TransactionRecordMinimumLifetimeMinutes clientCursorMonitorFrequencySecs
      enableTimeoutOfInactiveSessionCursors

      maxIndexBuildMemoryUsageMegabytes maxIndexBuildDrainBatchSize
      maxIndexBuildDrainMemoryUsageMegabytes maxNumActiveUserIndexBuilds
      indexBuildMinAvailableDiskSpaceMB indexMaxNumGeneratedKeysPerDocument maxValidateMBperSec
      maxValidateMemoryUsageMB batchUserMultiDeletes ttlIndexDeleteTargetDocs
      ttlIndexDeleteTargetTimeMS ttlMonitorBatchDeletes ttlMonitorSubPassTargetSecs
      timeseriesBucketMaxCount timeseriesBucketMaxSize
      timeseriesIdleBucketExpiryMemoryUsageThreshold
      expiredChangeStreamPreImageRemovalJobSleepSecs

      planCacheSize internalDocumentSourceGroupMaxMemoryBytes
      internalDocumentSourceLookupCacheSizeBytes
      internalDocumentSourceSetWindowFieldsMaxMemoryBytes internalInsertMaxBatchSize
      internalLookupStageIntermediateDocumentMaxSizeBytes
      internalQueryCacheMaxEntriesPerCollection internalQueryCacheSize
      internalQueryExecMaxBlockingSortBytes internalQueryExecYieldIterations
      internalQueryExecYieldPeriodMS internalQueryFacetBufferSizeBytes
      internalQueryFacetMaxOutputDocSizeBytes internalQueryForceClassicEngine
      internalQueryFrameworkControl internalQueryMaxAddToSetBytes internalQueryMaxPushBytes
      internalQueryPlanEvaluationMaxResults internalQueryPlanEvaluationWorks
      internalQueryPlannerEnableIndexIntersection
      internalQueryPlannerGenerateCoveredWholeIndexScans internalQueryPlannerMaxIndexedSolutions

      bgSyncOplogFetcherBatchSize collectionClonerBatchSize collectionClonerUsesExhaust
      fassertOnLockTimeoutForStepUpDown initialSyncMethod initialSyncOplogFetcherBatchSize
      initialSyncSourceReadPreference numInitialSyncConnectAttempts oplogBatchDelayMillis
      oplogFetcherInitialSyncMaxFetcherRestarts oplogFetcherSteadyStateMaxFetcherRestarts
      oplogFetcherUsesExhaust oplogRetriedFindMaxSeconds replBatchLimitBytes
      replWriterMinThreadCount replWriterThreadCount waitForSecondaryBeforeNoopWriteMS

      connPoolMaxConnsPerHost connPoolMaxInUseConnsPerHost globalConnPoolIdleTimeoutMinutes
      taskExecutorPoolSize ShardingTaskExecutorPoolMaxConnecting ShardingTaskExecutorPoolMaxSize
      ShardingTaskExecutorPoolMinSize tcpFastOpenClient tcpFastOpenQueueSize tcpFastOpenServer
      """;

  static final Set<String> NAMES = Set.of(TEXT.strip().split("\\s+", -1));

  private IgnoredParameters() {}
}
