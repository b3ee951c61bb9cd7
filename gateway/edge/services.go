package edge

import (
	"fmt"
	"reflect"

	"ticketing/domain"
)

// Services are the backends that handlers call. Every field but Mail is required.
type Services struct {
	// Accounts.
	Users         domain.UserService
	SignUps       domain.SignUpService
	Factors       domain.FactorService
	Passkeys      domain.PasskeyService
	DeviceGrants  domain.DeviceGrantService
	Identities    domain.IdentityService
	ContentEraser ContentEraser
	Programs      Programs
	Apps          Apps
	Profiles      domain.ProfileQuery
	ProfileEdits  domain.ProfileService

	// Content.
	Posts         domain.PostService
	Comments      domain.CommentService
	Query         domain.QueryService
	Positions     PositionWaiter
	Forum         domain.ForumQuery
	ThreadState   domain.ThreadStateService
	ReadMarkers   domain.ReadMarkerService
	Likes         domain.LikeQuery
	Quotes        domain.QuoteQuery
	Pages         domain.PageLinkQuery
	PageLinks     domain.PageLinkService
	HiddenThreads domain.HiddenThreadService
	Locator       Locator

	// Images.
	Images       domain.ImageService
	ImageDecoder domain.ImageDecoder
	HashLists    domain.HashListService
	ImageMatcher domain.ImageMatcher

	// Notifications.
	Follows           domain.FollowQuery
	Notifications     domain.NotificationService
	NotificationQueue domain.NotificationQueue
	Mail              Mailer // nil if email is not configured
	Webhooks          domain.WebhookService

	// Rules.
	Plugins      domain.PluginService
	RuleEditor   domain.RuleEditor
	Drafts       domain.DraftService
	RuleDebugger RuleDebugger
	Scripts      domain.ScriptService
	Deployments  domain.DeploymentService
	ListMatcher  ListMatcher
	Previews     domain.RulePreviewService
	Backtests    domain.BacktestService
	Tuner        Tuner
	Explanations domain.ExplanationService
	Learning     domain.LearningService
	SpamTrainer  SpamTrainer
	Scorer       Scorer
	Suggestions  Suggestions

	// Models.
	Models         domain.ModelService
	ModelEstimator ModelEstimator

	// Moderation.
	Moderation     domain.ModerationService
	External       domain.ExternalContentService
	Tickets        domain.TicketService
	Queue          domain.QueueQuery
	Totals         domain.TotalsSource
	Notices        domain.LegalNoticeService
	Investigations domain.InvestigationService
	Quality        domain.QualityService
	Strikes        domain.StrikeService
	Sanctions      domain.SanctionService
	SanctionLists  domain.SanctionQuery
	AuthorLabels   domain.AuthorLabelService
	AuthorNotes    domain.AuthorNoteService
	AuthorLinks    domain.AuthorLinkService
	LinkLists      domain.AuthorLinkQuery
	NetworkKeys    domain.NetworkKeySource
	Audit          domain.AuditService

	// Imports and exports.
	Imports         domain.ImportService
	ImportUndoer    domain.ImportUndoer
	Exports         domain.ExportSource
	AccountRestorer domain.AccountRestorer

	// Administration.
	Site    domain.SiteService
	Setup   Setup
	Spaces  domain.SpaceService
	Cluster Cluster
	Backups Backups
	Replies StoredReplies
	Jobs    domain.JobGuard
	Checks  domain.HealthService
}

// Check returns an error if a required service is missing.
func (s *Services) Check() error {
	for field, value := range reflect.ValueOf(*s).Fields() {
		if value.IsNil() && field.Name != "Mail" {
			return fmt.Errorf("gateway: the service %s is missing", field.Name)
		}
	}
	return nil
}
