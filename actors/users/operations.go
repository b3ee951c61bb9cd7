package users

// Operation codes select the handler of a request. Nodes of different releases exchange them during a rolling upgrade,
// so a code is never changed or reused. test/compat records the released codes.
const (
	opSignUp         = 1
	opCredentials    = 2
	opUser           = 3
	opSetRoles       = 4
	opStartSession   = 5
	opRenewSession   = 6
	opEndSession     = 7
	opSession        = 8
	opSessions       = 9
	opRefreshSession = 10
	opSetPassword    = 11
	opSetName        = 12
	opSetDisabled    = 13
	opRemoveUser     = 14
	opStartProof     = 15
	opResetPassword  = 16
	opVerifyEmail    = 17
	opSuspend        = 18
	opGiveName       = 19
	opWishName       = 20
	opStartHandover  = 21
	opAccountLog     = 22
	opMoveEmail      = 23
	opChangeEmail    = 24
	opRestoreEmail   = 25
	opClaimEmail     = 26
	opReleaseEmail   = 27
	opNextEmail      = 28
	opCredentialsOf  = 29
	opFormers        = 30
	opProven         = 31

	opReadNotices = 40
	opKeepMail    = 41
	opMails       = 42

	opAppUser           = 60
	opEnterByApp        = 61
	opSetAppEmail       = 62
	opInheritSuspension = 63
	opRecordCopy        = 64
	opSuspensionCopies  = 65

	opMarkRead = 75

	opChangeFollows       = 77
	opChangeEmailSettings = 78
	opQueueNotifications  = 79
	opNotifiedUpTo        = 80
	opDueNotifications    = 81

	opClaimHandle     = 102
	opRetireHandle    = 103
	opHandleClaim     = 104
	opHandleState     = 105
	opAssignHandle    = 106
	opListAccounts    = 107
	opHandleSweep     = 108
	opSaveHandleSweep = 109
	opSetMute         = 110

	opListImported  = 170
	opUndoImport    = 171
	opReleaseHandle = 172

	opFactors              = 300
	opBeginTOTP            = 301
	opConfirmTOTP          = 302
	opRemoveTOTP           = 303
	opReplaceRecoveryCodes = 304
	opVerifyFactor         = 305
	opResetFactors         = 306

	opPasskeys       = 320
	opAddPasskey     = 321
	opUsePasskey     = 322
	opRenamePasskey  = 323
	opRemovePasskey  = 324
	opRemovePassword = 325

	opIdentities       = 340
	opLinkIdentity     = 341
	opUpdateIdentity   = 342
	opUnlinkIdentity   = 343
	opIdentityClaim    = 344
	opClaimIdentity    = 345
	opReleaseIdentity  = 346
	opChangeGrant      = 347
	opProviderLogout   = 348
	opProviderSessions = 349

	opStartDeviceGrant  = 360
	opDecideDeviceGrant = 361
	opDeviceGrant       = 362

	opImportBaseline     = 560
	opSaveImportBaseline = 561
	opAccountOrigin      = 562
	opRestoreAccount     = 563
	opRestoreAddress     = 564
	opRestorePreferences = 565

	opSetBio         = 640
	opApplyBioTicket = 641
	opNotePromotion  = 642

	opChangePicture = 750

	opSetBookmark = 790

	opGuestEmail             = 860
	opSetGuestEmail          = 861
	opClaimGuestConfirmation = 862
	opConfirmGuestEmail      = 863
	opGuestsWithEmail        = 864

	opApplySignUpTicket = 1000
	opSpend             = 1001
	opChangeInvitation  = 1002
	opInvitations       = 1003

	opStartErasure  = 1100
	opFinishErasure = 1101
	opLeftAddress   = 1102
	opForgetAddress = 1103
)
