package control

// Operation codes select the handler of a request. Nodes of different releases exchange them during a rolling upgrade,
// so a code is never changed or reused. test/compat records the released codes.
const (
	opPutKeys      = 1
	opKeys         = 2
	opPutChunk     = 3
	opRegister     = 4
	opVersions     = 5
	opChunk        = 6
	opSetRule      = 7
	opRuleSet      = 8
	opMark         = 9
	opMarked       = 10
	opRotateKeys   = 11
	opFound        = 12
	opMap          = 13
	opJoin         = 14
	opAnnounce     = 15
	opSetMember    = 16
	opFinishMember = 17
	opAssign       = 18
	opStage        = 19
	opDrop         = 20
	opRaise        = 21
	opStep         = 22
	opSettle       = 23
	opQuarantine   = 24
	opHistory      = 25
	opSign         = 26
	opSigners      = 27
	opSetSigner    = 28
	opOldestUpload = 29
	opSweepUploads = 30
	opResume       = 31
	opExtend       = 32
	opPutList      = 33

	opRaiseReplication = 34
	opRaiseToFloor     = 35

	opStartBacktest  = 60
	opBacktests      = 61
	opBacktest       = 62
	opCancelBacktest = 63
	opClaimBacktest  = 64
	opSaveBacktest   = 65
	opLabels         = 66

	opSuggest           = 80
	opSuggestions       = 81
	opForgetSuggestions = 82

	opCreateKey = 100
	opAPIKeys   = 101
	opRotateKey = 102
	opEndKey    = 103
	opUsedKeys  = 104

	opChangeCredential = 1260
	opRecordCustody    = 1261
	opRotateApp        = 1262
	opLapsedOperatorOf = 1263

	opCreateApp = 110
	opApps      = 111
	opApp       = 112
	opEndApp    = 113

	opCreateSpace   = 120
	opSpaces        = 121
	opSpace         = 122
	opChangeSpace   = 123
	opSpaceMarks    = 124
	opSetMembership = 125
	opMembers       = 126
	opRolesOf       = 127

	opChangeSite = 130
	opCategories = 1110

	opSetSpaceRule = 140
	opSpaceRules   = 141
	opSpacesSince  = 142

	opSaveConditions  = 160
	opRevisions       = 161
	opNamedLists      = 162
	opNamedList       = 163
	opSaveNamedList   = 164
	opDeleteNamedList = 165

	opDeployment    = 170
	opRecordApplied = 171

	opLogo = 186

	opStartImport    = 210
	opChangeImport   = 211
	opImport         = 212
	opImports        = 213
	opPutImportChunk = 214
	opImportChunk    = 215

	opMarkExported   = 250
	opDeleteSpace    = 251
	opSpaceDeletions = 252
	opSpaceKeys      = 253
	opEraseKeys      = 254
	opFinishDeletion = 255

	opMapMemberships = 340

	opChangePolicies = 420
	opPolicyVersions = 421

	opUpdateJobs = 530
	opJobs       = 531

	opHashLists      = 700
	opHashList       = 701
	opSaveHashList   = 702
	opDeleteHashList = 703
	opPutHashPart    = 704
	opCommitHashes   = 705
	opHashLog        = 706
	opHashPart       = 707
	opAllHashLists   = 708 // never sent to another node

	opChangeLearning = 920
	opLearning       = 921

	opRotateNetworkKey = 1000
	opNetworkKeys      = 1001

	opUpdateHealth = 1100
	opHealth       = 1101 // never sent to another node

	opExpirySchedule = 1102
	opChangeExpiry   = 1103
)
