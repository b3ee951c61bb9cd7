package main

// grows are the interfaces that the server itself implements: they may get more methods. Whoever implements one of the others relies on its
// methods being all.
var grows = map[string]bool{
	"domain.BacktestService": true, "domain.CommentService": true, "domain.ModerationService": true, "domain.PluginService": true,
	"domain.PostService": true, "domain.QueryService": true, "domain.OwnQuery": true, "domain.TicketService": true, "domain.UserService": true,
	"domain.RuleEngine": true, "domain.RuleConsole": true, "domain.Judge": true, "domain.Replayer": true, "domain.Watch": true, "domain.EventData": true,
	"gateway.Backup": true, "gateway.Backups": true, "gateway.Cluster": true, "gateway.Health": true, "gateway.Keys": true, "gateway.Mailer": true, "gateway.Setup": true,
	"domain.SiteService": true, "domain.SpaceService": true, "domain.WebhookService": true,
	"gateway.Programs": true, "gateway.Apps": true,
}
