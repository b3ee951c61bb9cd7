// This file forwards each name of releases c03cc67 and 916abab to package domain. It is not extended.

package ticketing

import (
	"context"
	"time"

	"ticketing/domain"
)

// Aliases of the types in package domain.
type (
	APIKey            = domain.APIKey
	AccountEntry      = domain.AccountEntry
	Action            = domain.Action
	Amendment         = domain.Amendment
	AnnounceMember    = domain.AnnounceMember
	Announcement      = domain.Announcement
	App               = domain.App
	AppUser           = domain.AppUser
	AssignReplica     = domain.AssignReplica
	Attempt           = domain.Attempt
	Author            = domain.Author
	AuthorItems       = domain.AuthorItems
	AuthorRecord      = domain.AuthorRecord
	Backtest          = domain.Backtest
	BacktestChanged   = domain.BacktestChanged
	BacktestReport    = domain.BacktestReport
	BacktestService   = domain.BacktestService
	BacktestState     = domain.BacktestState
	Candidate         = domain.Candidate
	ChangeEmail       = domain.ChangeEmail
	ChangeSite        = domain.ChangeSite
	ChangeSpace       = domain.ChangeSpace
	Changes           = domain.Changes
	ClaimTicket       = domain.ClaimTicket
	ClusterChanged    = domain.ClusterChanged
	ClusterMap        = domain.ClusterMap
	ClusterStatus     = domain.ClusterStatus
	Code              = domain.Code
	CodeMeaning       = domain.CodeMeaning
	CommandID         = domain.CommandID
	Comment           = domain.Comment
	CommentChange     = domain.CommentChange
	CommentCreated    = domain.CommentCreated
	CommentDeleted    = domain.CommentDeleted
	CommentEdited     = domain.CommentEdited
	CommentModerated  = domain.CommentModerated
	CommentPage       = domain.CommentPage
	CommentService    = domain.CommentService
	ConfigSource      = domain.ConfigSource
	Confusion         = domain.Confusion
	Content           = domain.Content
	Counts            = domain.Counts
	CreateApp         = domain.CreateApp
	CreateComment     = domain.CreateComment
	CreateKey         = domain.CreateKey
	CreatePost        = domain.CreatePost
	CreateSpace       = domain.CreateSpace
	Created           = domain.Created
	Credentials       = domain.Credentials
	DeadLetter        = domain.DeadLetter
	DecideTicket      = domain.DecideTicket
	Decided           = domain.Decided
	Decision          = domain.Decision
	DecisionFilter    = domain.DecisionFilter
	DecisionPage      = domain.DecisionPage
	DeleteItem        = domain.DeleteItem
	Delivered         = domain.Delivered
	Delivery          = domain.Delivery
	DeliveryReport    = domain.DeliveryReport
	Digest            = domain.Digest
	Disputed          = domain.Disputed
	DropReplica       = domain.DropReplica
	EditComment       = domain.EditComment
	EditPost          = domain.EditPost
	EmailChanged      = domain.EmailChanged
	EndApp            = domain.EndApp
	EndKey            = domain.EndKey
	EndSession        = domain.EndSession
	EnterByApp        = domain.EnterByApp
	EntryKind         = domain.EntryKind
	Error             = domain.Error
	EscalateTicket    = domain.EscalateTicket
	Event             = domain.Event
	EventData         = domain.EventData
	EventType         = domain.EventType
	Evidence          = domain.Evidence
	ExtendCluster     = domain.ExtendCluster
	FailurePolicy     = domain.FailurePolicy
	FeedPage          = domain.FeedPage
	FeedPost          = domain.FeedPost
	FieldError        = domain.FieldError
	Fields            = domain.Fields
	Figures           = domain.Figures
	FinishMember      = domain.FinishMember
	ForgetSuggestions = domain.ForgetSuggestions
	Formats           = domain.Formats
	FoundCluster      = domain.FoundCluster
	GiveName          = domain.GiveName
	GoldenCase        = domain.GoldenCase
	GoldenFault       = domain.GoldenFault
	GoldenItem        = domain.GoldenItem
	GoldenWant        = domain.GoldenWant
	GoneComment       = domain.GoneComment
	GroupMember       = domain.GroupMember
	GroupReport       = domain.GroupReport
	Hint              = domain.Hint
	HintKind          = domain.HintKind
	ID                = domain.ID
	Interest          = domain.Interest
	Item              = domain.Item
	ItemKind          = domain.ItemKind
	JoinCluster       = domain.JoinCluster
	Joined            = domain.Joined
	Judge             = domain.Judge
	JudgeText         = domain.JudgeText
	Judgement         = domain.Judgement
	KeepList          = domain.KeepList
	KeepMail          = domain.KeepMail
	KeptText          = domain.KeptText
	KeyUse            = domain.KeyUse
	Kind              = domain.Kind
	Labels            = domain.Labels
	LetterID          = domain.LetterID
	LimitGap          = domain.LimitGap
	ListWebhookEvents = domain.ListWebhookEvents
	Mail              = domain.Mail
	Manifest          = domain.Manifest
	Member            = domain.Member
	MemberState       = domain.MemberState
	Membership        = domain.Membership
	Meta              = domain.Meta
	Moderated         = domain.Moderated
	ModerationService = domain.ModerationService
	ModuleSource      = domain.ModuleSource
	MoveEmail         = domain.MoveEmail
	NameWish          = domain.NameWish
	NodeReport        = domain.NodeReport
	NodeStatus        = domain.NodeStatus
	NoteTicket        = domain.NoteTicket
	Notice            = domain.Notice
	NoticeKind        = domain.NoticeKind
	NoticePage        = domain.NoticePage
	NoticesRead       = domain.NoticesRead
	Objector          = domain.Objector
	OpenTicket        = domain.OpenTicket
	OutsideText       = domain.OutsideText
	OwnQuery          = domain.OwnQuery
	Page              = domain.Page
	PeopleFilter      = domain.PeopleFilter
	PeoplePage        = domain.PeoplePage
	Placement         = domain.Placement
	PluginChanged     = domain.PluginChanged
	PluginService     = domain.PluginService
	PluginUploaded    = domain.PluginUploaded
	PluginVersion     = domain.PluginVersion
	Position          = domain.Position
	Post              = domain.Post
	PostChange        = domain.PostChange
	PostCreated       = domain.PostCreated
	PostDeleted       = domain.PostDeleted
	PostEdited        = domain.PostEdited
	PostModerated     = domain.PostModerated
	PostRef           = domain.PostRef
	PostService       = domain.PostService
	Preset            = domain.Preset
	Principal         = domain.Principal
	ProofKind         = domain.ProofKind
	QueryService      = domain.QueryService
	RaiseFormat       = domain.RaiseFormat
	ReadNotices       = domain.ReadNotices
	Redeliver         = domain.Redeliver
	RefreshSession    = domain.RefreshSession
	Refreshed         = domain.Refreshed
	ReleaseTicket     = domain.ReleaseTicket
	Removal           = domain.Removal
	RemoveUser        = domain.RemoveUser
	RenewSession      = domain.RenewSession
	Replay            = domain.Replay
	ReplayWebhook     = domain.ReplayWebhook
	Replayer          = domain.Replayer
	ReplicaPlace      = domain.ReplicaPlace
	ReplicaStage      = domain.ReplicaStage
	ReplicaStatus     = domain.ReplicaStatus
	ReportTaken       = domain.ReportTaken
	ResetPassword     = domain.ResetPassword
	RestoreEmail      = domain.RestoreEmail
	ResumeVersion     = domain.ResumeVersion
	Roles             = domain.Roles
	RotateKey         = domain.RotateKey
	Rule              = domain.Rule
	RuleConsole       = domain.RuleConsole
	RuleEngine        = domain.RuleEngine
	RuleLimits        = domain.RuleLimits
	RuleLog           = domain.RuleLog
	RuleOutcome       = domain.RuleOutcome
	RuleReplay        = domain.RuleReplay
	RuleScope         = domain.RuleScope
	RuleSet           = domain.RuleSet
	RuleSetChanged    = domain.RuleSetChanged
	RuleState         = domain.RuleState
	RuleTrip          = domain.RuleTrip
	RuleUsage         = domain.RuleUsage
	Sample            = domain.Sample
	Scopes            = domain.Scopes
	Scored            = domain.Scored
	SearchFilter      = domain.SearchFilter
	SearchHit         = domain.SearchHit
	SearchPage        = domain.SearchPage
	ServiceShards     = domain.ServiceShards
	Session           = domain.Session
	SessionEnded      = domain.SessionEnded
	SetAppEmail       = domain.SetAppEmail
	SetDisabled       = domain.SetDisabled
	SetMember         = domain.SetMember
	SetMembership     = domain.SetMembership
	SetName           = domain.SetName
	SetPassword       = domain.SetPassword
	SetRoles          = domain.SetRoles
	SetRule           = domain.SetRule
	SetSigner         = domain.SetSigner
	SetWebhook        = domain.SetWebhook
	ShadowOutcome     = domain.ShadowOutcome
	ShardStatus       = domain.ShardStatus
	SignUp            = domain.SignUp
	SignVersion       = domain.SignVersion
	Signature         = domain.Signature
	SignerKey         = domain.SignerKey
	Site              = domain.Site
	SiteChanged       = domain.SiteChanged
	SiteService       = domain.SiteService
	Slot              = domain.Slot
	Space             = domain.Space
	SpaceChange       = domain.SpaceChange
	SpaceRules        = domain.SpaceRules
	SpaceService      = domain.SpaceService
	StageReplica      = domain.StageReplica
	Standing          = domain.Standing
	StartBacktest     = domain.StartBacktest
	StartHandover     = domain.StartHandover
	StartProof        = domain.StartProof
	StartSession      = domain.StartSession
	Statistics        = domain.Statistics
	StatsSample       = domain.StatsSample
	Status            = domain.Status
	Suggest           = domain.Suggest
	Suggestion        = domain.Suggestion
	Suspend           = domain.Suspend
	Suspension        = domain.Suspension
	TextFormat        = domain.TextFormat
	ThreadPage        = domain.ThreadPage
	Ticket            = domain.Ticket
	TicketCase        = domain.TicketCase
	TicketChange      = domain.TicketChange
	TicketChanged     = domain.TicketChanged
	TicketDecided     = domain.TicketDecided
	TicketEntry       = domain.TicketEntry
	TicketFilter      = domain.TicketFilter
	TicketKind        = domain.TicketKind
	TicketOpened      = domain.TicketOpened
	TicketPage        = domain.TicketPage
	TicketPlace       = domain.TicketPlace
	TicketService     = domain.TicketService
	TicketState       = domain.TicketState
	Totals            = domain.Totals
	UndoTicket        = domain.UndoTicket
	UploadPlugin      = domain.UploadPlugin
	User              = domain.User
	UserChanged       = domain.UserChanged
	UserService       = domain.UserService
	UserSession       = domain.UserSession
	UserSignedUp      = domain.UserSignedUp
	Verdict           = domain.Verdict
	VerifyEmail       = domain.VerifyEmail
	VersionChange     = domain.VersionChange
	VersionState      = domain.VersionState
	VersionStats      = domain.VersionStats
	Viewer            = domain.Viewer
	Waiting           = domain.Waiting
	Watch             = domain.Watch
	Webhook           = domain.Webhook
	WebhookCommand    = domain.WebhookCommand
	WebhookEntry      = domain.WebhookEntry
	WebhookEvent      = domain.WebhookEvent
	WebhookService    = domain.WebhookService
	WebhookSpool      = domain.WebhookSpool
	WindowCounter     = domain.WindowCounter
	WishName          = domain.WishName
	Withdrawn         = domain.Withdrawn
)

// The constants of package domain.
const (
	ActDisabled          = domain.ActDisabled
	ActEnabled           = domain.ActEnabled
	ActHandover          = domain.ActHandover
	ActNamed             = domain.ActNamed
	ActRestored          = domain.ActRestored
	ActRoles             = domain.ActRoles
	ActSignedOut         = domain.ActSignedOut
	ActSuspended         = domain.ActSuspended
	ActionAllow          = domain.ActionAllow
	ActionFlag           = domain.ActionFlag
	ActionHold           = domain.ActionHold
	ActionNone           = domain.ActionNone
	ActionReject         = domain.ActionReject
	AnyMatch             = domain.AnyMatch
	AppealsPath          = domain.AppealsPath
	Approved             = domain.Approved
	AssertionDrift       = domain.AssertionDrift
	AssertionLife        = domain.AssertionLife
	BacktestCancelled    = domain.BacktestCancelled
	BacktestDone         = domain.BacktestDone
	BacktestFailed       = domain.BacktestFailed
	BacktestQueued       = domain.BacktestQueued
	BacktestRunning      = domain.BacktestRunning
	BadRequest           = domain.BadRequest
	CanaryJudged         = domain.CanaryJudged
	CanaryMaxCost        = domain.CanaryMaxCost
	CanaryMaxFailures    = domain.CanaryMaxFailures
	CanaryMaxShift       = domain.CanaryMaxShift
	CanaryMinFailures    = domain.CanaryMinFailures
	CanaryShares         = domain.CanaryShares
	CanaryTime           = domain.CanaryTime
	ClaimEmail           = domain.ClaimEmail
	ClaimName            = domain.ClaimName
	CodeAccountDisabled  = domain.CodeAccountDisabled
	CodeAppealed         = domain.CodeAppealed
	CodeAssertionInvalid = domain.CodeAssertionInvalid
	CodeAssertionUsed    = domain.CodeAssertionUsed
	CodeBadRequest       = domain.CodeBadRequest
	CodeBusy             = domain.CodeBusy
	CodeCSRFInvalid      = domain.CodeCSRFInvalid
	CodeCSRFNeeded       = domain.CodeCSRFNeeded
	CodeChanged          = domain.CodeChanged
	CodeConflict         = domain.CodeConflict
	CodeCursorInvalid    = domain.CodeCursorInvalid
	CodeForbidden        = domain.CodeForbidden
	CodeFull             = domain.CodeFull
	CodeInternal         = domain.CodeInternal
	CodeInvalid          = domain.CodeInvalid
	CodeInvalidJSON      = domain.CodeInvalidJSON
	CodeInvalidRequest   = domain.CodeInvalidRequest
	CodeKeyExpired       = domain.CodeKeyExpired
	CodeKeyMistyped      = domain.CodeKeyMistyped
	CodeKeyReused        = domain.CodeKeyReused
	CodeKeyUnknown       = domain.CodeKeyUnknown
	CodeLimited          = domain.CodeLimited
	CodeLinkOver         = domain.CodeLinkOver
	CodeManyStreams      = domain.CodeManyStreams
	CodeMatchNeeded      = domain.CodeMatchNeeded
	CodeMedia            = domain.CodeMedia
	CodeNotAuthor        = domain.CodeNotAuthor
	CodeNotFound         = domain.CodeNotFound
	CodeNotYours         = domain.CodeNotYours
	CodeNothingToAppeal  = domain.CodeNothingToAppeal
	CodeOtherOrigin      = domain.CodeOtherOrigin
	CodeOtherSpace       = domain.CodeOtherSpace
	CodeOutcomeUnknown   = domain.CodeOutcomeUnknown
	CodeOwnCase          = domain.CodeOwnCase
	CodePersonNeeded     = domain.CodePersonNeeded
	CodeProofNeeded      = domain.CodeProofNeeded
	CodeRefreshInvalid   = domain.CodeRefreshInvalid
	CodeRequired         = domain.CodeRequired
	CodeReserved         = domain.CodeReserved
	CodeSessionEnded     = domain.CodeSessionEnded
	CodeSuspended        = domain.CodeSuspended
	CodeTaken            = domain.CodeTaken
	CodeTicketClaimed    = domain.CodeTicketClaimed
	CodeTicketClosed     = domain.CodeTicketClosed
	CodeTicketOpen       = domain.CodeTicketOpen
	CodeTokenExpired     = domain.CodeTokenExpired
	CodeTokenInvalid     = domain.CodeTokenInvalid
	CodeTooLarge         = domain.CodeTooLarge
	CodeTooLong          = domain.CodeTooLong
	CodeTooShort         = domain.CodeTooShort
	CodeUnauthorized     = domain.CodeUnauthorized
	CodeUnavailable      = domain.CodeUnavailable
	CodeUndoTooLate      = domain.CodeUndoTooLate
	CodeUnknown          = domain.CodeUnknown
	CodeVerified         = domain.CodeVerified
	CodeWeak             = domain.CodeWeak
	CodeWrongPassword    = domain.CodeWrongPassword
	CodeWrongType        = domain.CodeWrongType
	ConfigBuiltin        = domain.ConfigBuiltin
	ConfigGiven          = domain.ConfigGiven
	ConfigNone           = domain.ConfigNone
	ConfigOfRule         = domain.ConfigOfRule
	Conflict             = domain.Conflict
	DefaultLimit         = domain.DefaultLimit
	DeliveryDelivered    = domain.DeliveryDelivered
	DeliveryDropped      = domain.DeliveryDropped
	DeliveryKept         = domain.DeliveryKept
	DeliveryRefused      = domain.DeliveryRefused
	DeliveryWaiting      = domain.DeliveryWaiting
	EntryClaimed         = domain.EntryClaimed
	EntryClosed          = domain.EntryClosed
	EntryDecided         = domain.EntryDecided
	EntryEscalated       = domain.EntryEscalated
	EntryJoined          = domain.EntryJoined
	EntryMessage         = domain.EntryMessage
	EntryNote            = domain.EntryNote
	EntryOpened          = domain.EntryOpened
	EntryReleased        = domain.EntryReleased
	EntryReopened        = domain.EntryReopened
	EvBacktestChanged    = domain.EvBacktestChanged
	EvClusterChanged     = domain.EvClusterChanged
	EvCommentCreated     = domain.EvCommentCreated
	EvCommentDeleted     = domain.EvCommentDeleted
	EvCommentEdited      = domain.EvCommentEdited
	EvCommentModerated   = domain.EvCommentModerated
	EvDisputed           = domain.EvDisputed
	EvModerated          = domain.EvModerated
	EvNoticesRead        = domain.EvNoticesRead
	EvPluginChanged      = domain.EvPluginChanged
	EvPluginUploaded     = domain.EvPluginUploaded
	EvPostCreated        = domain.EvPostCreated
	EvPostDecided        = domain.EvPostDecided
	EvPostDeleted        = domain.EvPostDeleted
	EvPostEdited         = domain.EvPostEdited
	EvPostModerated      = domain.EvPostModerated
	EvRuleSetChanged     = domain.EvRuleSetChanged
	EvSessionEnded       = domain.EvSessionEnded
	EvSiteChanged        = domain.EvSiteChanged
	EvTicketChanged      = domain.EvTicketChanged
	EvTicketDecided      = domain.EvTicketDecided
	EvTicketOpened       = domain.EvTicketOpened
	EvUserChanged        = domain.EvUserChanged
	EvUserSignedUp       = domain.EvUserSignedUp
	EvWithdrawn          = domain.EvWithdrawn
	FailAllow            = domain.FailAllow
	FailHold             = domain.FailHold
	FailReject           = domain.FailReject
	FailedLoading        = domain.FailedLoading
	FailedQuarantined    = domain.FailedQuarantined
	FailedShare          = domain.FailedShare
	FirstFormat          = domain.FirstFormat
	FirstSpace           = domain.FirstSpace
	Forbidden            = domain.Forbidden
	FullScore            = domain.FullScore
	GeneratedTTL         = domain.GeneratedTTL
	GroupCandidate       = domain.GroupCandidate
	GroupFollower        = domain.GroupFollower
	GroupLeader          = domain.GroupLeader
	GroupStopped         = domain.GroupStopped
	HandoverLife         = domain.HandoverLife
	Held                 = domain.Held
	HintComment          = domain.HintComment
	HintFeed             = domain.HintFeed
	HintItem             = domain.HintItem
	HintNotice           = domain.HintNotice
	HintTicket           = domain.HintTicket
	HookAccountRestored  = domain.HookAccountRestored
	HookAccountSuspended = domain.HookAccountSuspended
	HookItemAppealed     = domain.HookItemAppealed
	HookItemDecided      = domain.HookItemDecided
	HookItemEdited       = domain.HookItemEdited
	HookItemHeld         = domain.HookItemHeld
	HookItemReported     = domain.HookItemReported
	HookRuleChanged      = domain.HookRuleChanged
	HookRuleQuarantined  = domain.HookRuleQuarantined
	HookTest             = domain.HookTest
	IDLen                = domain.IDLen
	Internal             = domain.Internal
	Invalid              = domain.Invalid
	KeyPrefix            = domain.KeyPrefix
	KeySecret            = domain.KeySecret
	KeyTTL               = domain.KeyTTL
	KindComment          = domain.KindComment
	KindPost             = domain.KindPost
	KindText             = domain.KindText
	KindTicket           = domain.KindTicket
	Limited              = domain.Limited
	ListsFormat          = domain.ListsFormat
	Markdown             = domain.Markdown
	MarkdownFormat       = domain.MarkdownFormat
	MaxAccountEntries    = domain.MaxAccountEntries
	MaxAgent             = domain.MaxAgent
	MaxAnnouncement      = domain.MaxAnnouncement
	MaxApps              = domain.MaxApps
	MaxAttempts          = domain.MaxAttempts
	MaxBody              = domain.MaxBody
	MaxChoice            = domain.MaxChoice
	MaxChoices           = domain.MaxChoices
	MaxComment           = domain.MaxComment
	MaxControlVoters     = domain.MaxControlVoters
	MaxDescription       = domain.MaxDescription
	MaxEmail             = domain.MaxEmail
	MaxFormers           = domain.MaxFormers
	MaxGoldenCases       = domain.MaxGoldenCases
	MaxHistory           = domain.MaxHistory
	MaxImportKey         = domain.MaxImportKey
	MaxKeys              = domain.MaxKeys
	MaxLabels            = domain.MaxLabels
	MaxLimit             = domain.MaxLimit
	MaxList              = domain.MaxList
	MaxManifest          = domain.MaxManifest
	MaxModule            = domain.MaxModule
	MaxNotices           = domain.MaxNotices
	MaxOutsideKey        = domain.MaxOutsideKey
	MaxOutsideURL        = domain.MaxOutsideURL
	MaxOverlap           = domain.MaxOverlap
	MaxPassword          = domain.MaxPassword
	MaxReason            = domain.MaxReason
	MaxRefusedDomains    = domain.MaxRefusedDomains
	MaxResume            = domain.MaxResume
	MaxRetentionDays     = domain.MaxRetentionDays
	MaxRuleConfig        = domain.MaxRuleConfig
	MaxRuleMemory        = domain.MaxRuleMemory
	MaxRules             = domain.MaxRules
	MaxSearch            = domain.MaxSearch
	MaxSessions          = domain.MaxSessions
	MaxSiteName          = domain.MaxSiteName
	MaxSiteText          = domain.MaxSiteText
	MaxSpaceFuel         = domain.MaxSpaceFuel
	MaxSpaceKeys         = domain.MaxSpaceKeys
	MaxSpaceLists        = domain.MaxSpaceLists
	MaxSpaceName         = domain.MaxSpaceName
	MaxSpaceRules        = domain.MaxSpaceRules
	MaxSpaces            = domain.MaxSpaces
	MaxSuggestionBytes   = domain.MaxSuggestionBytes
	MaxSuggestions       = domain.MaxSuggestions
	MaxSuspension        = domain.MaxSuspension
	MaxTicketEntries     = domain.MaxTicketEntries
	MaxTicketNotes       = domain.MaxTicketNotes
	MaxTicketText        = domain.MaxTicketText
	MaxTitle             = domain.MaxTitle
	MaxUserName          = domain.MaxUserName
	MaxWebhookEvents     = domain.MaxWebhookEvents
	MaxWebhookURL        = domain.MaxWebhookURL
	MaxWebhookWaiting    = domain.MaxWebhookWaiting
	MaxWebhooks          = domain.MaxWebhooks
	MaxWebhooksAll       = domain.MaxWebhooksAll
	MaxWhy               = domain.MaxWhy
	MemberDraining       = domain.MemberDraining
	MemberLeaving        = domain.MemberLeaving
	MemberRemoved        = domain.MemberRemoved
	MemberUp             = domain.MemberUp
	MinPassword          = domain.MinPassword
	NotFound             = domain.NotFound
	NoticeAge            = domain.NoticeAge
	NoticeAnswered       = domain.NoticeAnswered
	NoticeApproved       = domain.NoticeApproved
	NoticeDecided        = domain.NoticeDecided
	NoticeEdited         = domain.NoticeEdited
	NoticeHeld           = domain.NoticeHeld
	NoticeRejected       = domain.NoticeRejected
	NoticeReply          = domain.NoticeReply
	OK                   = domain.OK
	OutcomeAnswered      = domain.OutcomeAnswered
	OutcomeApprove       = domain.OutcomeApprove
	OutcomeReject        = domain.OutcomeReject
	OutcomeSuperseded    = domain.OutcomeSuperseded
	OutcomeWithdrawn     = domain.OutcomeWithdrawn
	OutsideExcerpt       = domain.OutsideExcerpt
	Pending              = domain.Pending
	PeopleFormat         = domain.PeopleFormat
	PlainText            = domain.PlainText
	PlatformFormat       = domain.PlatformFormat
	Precondition         = domain.Precondition
	ProgramIdle          = domain.ProgramIdle
	ProgramsFormat       = domain.ProgramsFormat
	ProveAddress         = domain.ProveAddress
	ProveHandover        = domain.ProveHandover
	ProveReset           = domain.ProveReset
	ProveVerify          = domain.ProveVerify
	RefreshAgain         = domain.RefreshAgain
	Rejected             = domain.Rejected
	RemovalFormat        = domain.RemovalFormat
	RemovedName          = domain.RemovedName
	Required             = domain.Required
	ResetLife            = domain.ResetLife
	Reused               = domain.Reused
	RoleModerator        = domain.RoleModerator
	RoleOperator         = domain.RoleOperator
	RoleUser             = domain.RoleUser
	ScopeEvents          = domain.ScopeEvents
	ScopeJudge           = domain.ScopeJudge
	ScopeModerate        = domain.ScopeModerate
	ScopeRead            = domain.ScopeRead
	ScopeRules           = domain.ScopeRules
	ScopeWrite           = domain.ScopeWrite
	ServiceControl       = domain.ServiceControl
	ServiceModeration    = domain.ServiceModeration
	SessionAbsolute      = domain.SessionAbsolute
	SessionIdle          = domain.SessionIdle
	SiteFormat           = domain.SiteFormat
	Slots                = domain.Slots
	SpaceFormat          = domain.SpaceFormat
	StageAdding          = domain.StageAdding
	StageLearner         = domain.StageLearner
	StageLeaving         = domain.StageLeaving
	StageVoter           = domain.StageVoter
	StandingFormat       = domain.StandingFormat
	TablesFormat         = domain.TablesFormat
	TicketAppeal         = domain.TicketAppeal
	TicketClosed         = domain.TicketClosed
	TicketHeld           = domain.TicketHeld
	TicketLease          = domain.TicketLease
	TicketOpen           = domain.TicketOpen
	TicketReport         = domain.TicketReport
	TicketRule           = domain.TicketRule
	TicketSupport        = domain.TicketSupport
	TicketUndo           = domain.TicketUndo
	TooLarge             = domain.TooLarge
	Unauthorized         = domain.Unauthorized
	Unavailable          = domain.Unavailable
	UndoFormat           = domain.UndoFormat
	UndoLife             = domain.UndoLife
	Unsupported          = domain.Unsupported
	UsualModule          = domain.UsualModule
	UsualSpaceFuel       = domain.UsualSpaceFuel
	VerifyLife           = domain.VerifyLife
	VersionActive        = domain.VersionActive
	VersionAdmitted      = domain.VersionAdmitted
	VersionCanary        = domain.VersionCanary
	VersionCompiled      = domain.VersionCompiled
	VersionDraining      = domain.VersionDraining
	VersionProbed        = domain.VersionProbed
	VersionQuarantined   = domain.VersionQuarantined
	VersionRejected      = domain.VersionRejected
	VersionRetired       = domain.VersionRetired
	VersionShadow        = domain.VersionShadow
	VersionStandby       = domain.VersionStandby
	VersionUploaded      = domain.VersionUploaded
	WebhookEventLife     = domain.WebhookEventLife
	WebhookFormat        = domain.WebhookFormat
	WebhookOverlap       = domain.WebhookOverlap
	WebhookPatience      = domain.WebhookPatience
	WebhookTries         = domain.WebhookTries
)

// The variables of package domain.
var (
	TicketKinds   = domain.TicketKinds
	WaitSteps     = domain.WaitSteps
	WebhookEvents = domain.WebhookEvents
)

// AllScopes calls [domain.AllScopes].
func AllScopes() []string { return domain.AllScopes() }

// AllowStale calls [domain.AllowStale].
func AllowStale(ctx context.Context) (_ context.Context, used func() bool) {
	return domain.AllowStale(ctx)
}

// AppealPath calls [domain.AppealPath].
func AppealPath(cluster []byte, decision ID) string { return domain.AppealPath(cluster, decision) }

// AppealedDecision calls [domain.AppealedDecision].
func AppealedDecision(cluster []byte, signed string) (decision ID, ok bool) {
	return domain.AppealedDecision(cluster, signed)
}

// CheckComment calls [domain.CheckComment].
func CheckComment(text string) error { return domain.CheckComment(text) }

// CheckName calls [domain.CheckName].
func CheckName(name string) error { return domain.CheckName(name) }

// CheckPluginName calls [domain.CheckPluginName].
func CheckPluginName(name string) error { return domain.CheckPluginName(name) }

// CheckPost calls [domain.CheckPost].
func CheckPost(title string, body string) error { return domain.CheckPost(title, body) }

// CheckReason calls [domain.CheckReason].
func CheckReason(text string) error { return domain.CheckReason(text) }

// CheckSuspension calls [domain.CheckSuspension].
func CheckSuspension(until time.Time, at time.Time, reason string) error {
	return domain.CheckSuspension(until, at, reason)
}

// CheckTicketText calls [domain.CheckTicketText].
func CheckTicketText(field string, text string) error { return domain.CheckTicketText(field, text) }

// CheckWebhookEvents calls [domain.CheckWebhookEvents].
func CheckWebhookEvents(events []string, space string) error {
	return domain.CheckWebhookEvents(events, space)
}

// CheckWebhookURL calls [domain.CheckWebhookURL].
func CheckWebhookURL(address string) error { return domain.CheckWebhookURL(address) }

// CleanAgent calls [domain.CleanAgent].
func CleanAgent(agent string) string { return domain.CleanAgent(agent) }

// Codes calls [domain.Codes].
func Codes() []CodeMeaning { return domain.Codes() }

// CounterSize calls [domain.CounterSize].
func CounterSize(key []byte) int { return domain.CounterSize(key) }

// DerivedCommandID calls [domain.DerivedCommandID].
func DerivedCommandID(cause string, parts ...[]byte) CommandID {
	return domain.DerivedCommandID(cause, parts...)
}

// DigestOf calls [domain.DigestOf].
func DigestOf(module []byte) Digest { return domain.DigestOf(module) }

// Errorf calls [domain.Errorf].
func Errorf(kind Kind, format string, args ...any) error { return domain.Errorf(kind, format, args...) }

// ForeignUser calls [domain.ForeignUser].
func ForeignUser(app ID, subject string) string { return domain.ForeignUser(app, subject) }

// Hash64 calls [domain.Hash64].
func Hash64(parts ...[]byte) uint64 { return domain.Hash64(parts...) }

// HashKey calls [domain.HashKey].
func HashKey(text string) (hash Digest, whole bool) { return domain.HashKey(text) }

// ImportEntropy calls [domain.ImportEntropy].
func ImportEntropy(key string) uint64 { return domain.ImportEntropy(key) }

// ImportedAs calls [domain.ImportedAs].
func ImportedAs(key string) ID { return domain.ImportedAs(key) }

// ImportedID calls [domain.ImportedID].
func ImportedID(kind ItemKind, slot Slot, key string) ID { return domain.ImportedID(kind, slot, key) }

// ImportedName calls [domain.ImportedName].
func ImportedName(name string) string { return domain.ImportedName(name) }

// ImportedText calls [domain.ImportedText].
func ImportedText(text string) string { return domain.ImportedText(text) }

// ImportedTitle calls [domain.ImportedTitle].
func ImportedTitle(title string) string { return domain.ImportedTitle(title) }

// InvalidField calls [domain.InvalidField].
func InvalidField(field string, format string, args ...any) error {
	return domain.InvalidField(field, format, args...)
}

// IsKeyText calls [domain.IsKeyText].
func IsKeyText(token string) bool { return domain.IsKeyText(token) }

// Isolated calls [domain.Isolated].
func Isolated(name string) string { return domain.Isolated(name) }

// ItemPath calls [domain.ItemPath].
func ItemPath(kind ItemKind, item ID, post ID) string { return domain.ItemPath(kind, item, post) }

// KeyCommandID calls [domain.KeyCommandID].
func KeyCommandID(user ID, route string, key string) CommandID {
	return domain.KeyCommandID(user, route, key)
}

// KeyID calls [domain.KeyID].
func KeyID(public []byte) string { return domain.KeyID(public) }

// KeyStart calls [domain.KeyStart].
func KeyStart(text string) string { return domain.KeyStart(text) }

// KindOf calls [domain.KindOf].
func KindOf(err error) Kind { return domain.KindOf(err) }

// LimitNames calls [domain.LimitNames].
func LimitNames() []string { return domain.LimitNames() }

// ListEntries calls [domain.ListEntries].
func ListEntries(text []byte) []string { return domain.ListEntries(text) }

// ListText calls [domain.ListText].
func ListText(entries []string) []byte { return domain.ListText(entries) }

// NeedsFormat calls [domain.NeedsFormat].
func NeedsFormat(have int, want int) error { return domain.NeedsFormat(have, want) }

// NewCommandID calls [domain.NewCommandID].
func NewCommandID(at time.Time, entropy uint64) CommandID { return domain.NewCommandID(at, entropy) }

// NewEventData calls [domain.NewEventData].
func NewEventData(t EventType) EventData { return domain.NewEventData(t) }

// NewID calls [domain.NewID].
func NewID(slot Slot, at time.Time, entropy uint64) ID { return domain.NewID(slot, at, entropy) }

// NewKeyText calls [domain.NewKeyText].
func NewKeyText(secret []byte) string { return domain.NewKeyText(secret) }

// NewRemoval calls [domain.NewRemoval].
func NewRemoval(c *DeleteItem, author ID, rev uint32, at time.Time) *Removal {
	return domain.NewRemoval(c, author, rev, at)
}

// NormalizeEmail calls [domain.NormalizeEmail].
func NormalizeEmail(email string) (string, error) { return domain.NormalizeEmail(email) }

// ParseID calls [domain.ParseID].
func ParseID(text string) (ID, error) { return domain.ParseID(text) }

// ParseLetterID calls [domain.ParseLetterID].
func ParseLetterID(s string) (id LetterID, err error) { return domain.ParseLetterID(s) }

// ParseRoles calls [domain.ParseRoles].
func ParseRoles(names []string) (Roles, error) { return domain.ParseRoles(names) }

// ParseScopes calls [domain.ParseScopes].
func ParseScopes(names []string) (ss Scopes, err error) { return domain.ParseScopes(names) }

// ParseSpaceRole calls [domain.ParseSpaceRole].
func ParseSpaceRole(name string) (Roles, error) { return domain.ParseSpaceRole(name) }

// PlainName calls [domain.PlainName].
func PlainName(id ID) string { return domain.PlainName(id) }

// PostSlot calls [domain.PostSlot].
func PostSlot(author ID, key string, entropy []byte) Slot {
	return domain.PostSlot(author, key, entropy)
}

// ReplicaID calls [domain.ReplicaID].
func ReplicaID(node string, number uint64) string { return domain.ReplicaID(node, number) }

// Shows calls [domain.Shows].
func Shows(text string) bool { return domain.Shows(text) }

// SignedMessage calls [domain.SignedMessage].
func SignedMessage(d Digest, name string, version string) []byte {
	return domain.SignedMessage(d, name, version)
}

// SlotOf calls [domain.SlotOf].
func SlotOf(parts ...[]byte) Slot { return domain.SlotOf(parts...) }

// SpaceRuleName calls [domain.SpaceRuleName].
func SpaceRuleName(space string, rule string) string { return domain.SpaceRuleName(space, rule) }

// StaleAllowed calls [domain.StaleAllowed].
func StaleAllowed(ctx context.Context) (use func()) { return domain.StaleAllowed(ctx) }

// TakenDown calls [domain.TakenDown].
func TakenDown(all []Decision, before uint32) *Decision { return domain.TakenDown(all, before) }

// ValidNode calls [domain.ValidNode].
func ValidNode(name string) bool { return domain.ValidNode(name) }

// ValidPluginName calls [domain.ValidPluginName].
func ValidPluginName(name string) bool { return domain.ValidPluginName(name) }

// ValueSize calls [domain.ValueSize].
func ValueSize(key []byte, value []byte) int { return domain.ValueSize(key, value) }

// Wrap calls [domain.Wrap].
func Wrap(op string, err error) error { return domain.Wrap(op, err) }
