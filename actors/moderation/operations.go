package moderation

// Operation codes select the handler of a request. Nodes of different releases exchange them during a rolling upgrade,
// so a code is never changed or reused. test/compat records the released codes.
const (
	opTakeGeneration = 1
	opGeneration     = 2
	opDecisions      = 3

	opRecord = 40

	opDecision   = 50
	opConfig     = 51
	opEvidence   = 52
	opCount      = 53
	opStats      = 54
	opFlushStats = 55
	opLog        = 56
	opJudgeAgain = 57

	// Code 58 is retired.
	opKept       = 59
	opJudgeTexts = 60
	opSpacesMark = 61
	opTakeSpaces = 62
	opRest       = 63
	opExpired    = 64
	opExpire     = 65

	opReevaluate          = 80
	opReevaluationCursor  = 81
	opAdvanceReevaluation = 82

	opStartRecall   = 120
	opUndoRecall    = 121
	opAdvanceRecall = 122
	opRecall        = 123
	opRecalls       = 124
	opActiveRecalls = 125
	opScanStopped   = 126
	opRecallItems   = 127
	opRevertItems   = 128
	opRecallCounts  = 129

	opDrainTraffic   = 135
	opObserveTraffic = 136
	opTakeFallbacks  = 137

	opShadowSamples       = 179
	opRecentCases         = 180
	opExcerpts            = 181
	opModelConfig         = 182
	opSaveModel           = 183
	opDeleteModel         = 184
	opReserveModelCall    = 185
	opReportModelUsage    = 186
	opTakeModelRoutes     = 187
	opPollModelQueue      = 188
	opModelInput          = 189
	opFinishModelRequests = 190
	opReviewedDecisions   = 191
	opRecountCheck        = 192

	opSpaceKeys = 250
	opEraseKeys = 251

	opApplySanction    = 400
	opLiftSanction     = 401
	opSanction         = 402
	opSanctionsOf      = 403
	opFollowSuspension = 404
	opSuspensionSynced = 405

	opStrikes = 420

	opBeginErasure    = 440
	opErasureStep     = 441
	opFinishErasure   = 442
	opErasurePending  = 443
	opPendingErasures = 444
	opErasedSubjects  = 445
	opExternalItem    = 446
	opExternalHistory = 447
	opStorePublished  = 448

	opQualitySamples = 480
	opQualitySample  = 481
	opReviewSample   = 482
	opDiscardSample  = 483
	opCountQuality   = 484

	opRestoreSanction = 560
	opRestoreStrike   = 561

	opItemAuthors    = 570
	opCallerDecision = 571

	opTrialResults = 575
	opTrialLabels  = 576

	opScanBase       = 600
	opScanCandidates = 601
	opMatches        = 602
	opStartBulk      = 603
	opUndoBulk       = 604
	opAdvanceBulk    = 605
	opBulk           = 606
	opBulks          = 607
	opActiveBulks    = 608
	opApplyBulk      = 609
	opRevertBulk     = 610
	opBulkCounts     = 611
	opNewest         = 612

	opChangeAuthorLabel = 710
	opAuthorLabels      = 711
	opRecallLabels      = 712

	opReserveImage         = 720
	opCommitImage          = 721
	opAbortImage           = 722
	opAttachImages         = 723
	opDeleteImages         = 724
	opImageUpload          = 725
	opImageFolder          = 726
	opCreateImageFolder    = 727
	opDueImages            = 728
	opReviewImages         = 729
	opFinishImageDeletions = 730
	opPauseImageDeletion   = 731
	opImageBacklog         = 732

	opReviews = 920

	opCheckDraft = 930
)
