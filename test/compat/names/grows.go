package main

// grows are the interfaces that the server itself implements: they may get more methods. Whoever implements one of the others relies on its
// methods being all.
var grows = map[string]bool{
	"ticketing.BacktestService": true, "ticketing.CommentService": true, "ticketing.ModerationService": true, "ticketing.PluginService": true,
	"ticketing.PostService": true, "ticketing.QueryService": true, "ticketing.OwnQuery": true, "ticketing.TicketService": true, "ticketing.UserService": true,
	"ticketing.RuleEngine": true, "ticketing.RuleConsole": true, "ticketing.Judge": true, "ticketing.Replayer": true, "ticketing.Watch": true, "ticketing.EventData": true,
	"gateway.Backup": true, "gateway.Backups": true, "gateway.Cluster": true, "gateway.Health": true, "gateway.Keys": true, "gateway.Mailer": true, "gateway.Setup": true,
	"ticketing.SiteService": true, "ticketing.SpaceService": true, "ticketing.WebhookService": true,
	"gateway.Programs": true, "gateway.Apps": true,
}
