package settings

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/api/lockdown", Handler: g.GetLockdown, Access: edge.Moderator, Where: edge.InQuery,
			Scope: domain.ScopeModerate},
		{Method: "PUT", Pattern: "/api/lockdown", Handler: g.StartLockdown, Access: edge.Moderator, Where: edge.InQuery,
			Scope: domain.ScopeModerate, Audit: "lockdown.start"},
		{Method: "DELETE", Pattern: "/api/lockdown", Handler: g.EndLockdown, Access: edge.Moderator,
			Where: edge.InQuery, Scope: domain.ScopeModerate, Audit: "lockdown.end"},
		{Method: "GET", Pattern: "/api/allowed-texts", Handler: g.ListAllowedTexts, Access: edge.Moderator,
			Where: edge.InQuery, Scope: domain.ScopeModerate},
		{Method: "DELETE", Pattern: "/api/allowed-texts/{id}", Handler: g.WithdrawAllowedText, Access: edge.Moderator,
			Where: edge.InQuery, Scope: domain.ScopeModerate, Audit: "text.withdraw"},
		{Method: "GET", Pattern: "/api/raid-detection", Handler: g.GetRaidDetection, Access: edge.Moderator},
		{Method: "PATCH", Pattern: "/api/raid-detection", Handler: g.ChangeRaidDetection, Access: edge.Operator,
			Audit: "settings.change"},
		{Method: "GET", Pattern: "/api/security", Handler: g.GetSecurity, Access: edge.Operator},
		{Method: "PATCH", Pattern: "/api/security", Handler: g.ChangeSecurity, Access: edge.Operator, RecentAuth: true,
			Audit: "security.update"},
		{Method: "GET", Pattern: "/api/status", Handler: g.GetStatus, Access: edge.Operator},
		{Method: "POST", Pattern: "/api/status/test-email", Handler: g.SendTestEmail, Access: edge.Operator,
			Audit: edge.NotAudited, Timeout: testEmailTimeout},
		{Method: "GET", Pattern: "/api/site", Handler: g.Get, Access: edge.Open, NonMembers: true},
		{Method: "PATCH", Pattern: "/api/site", Handler: g.Change, Access: edge.Operator, Audit: "settings.change",
			Limit: edge.RuleLimit},

		{Method: "GET", Pattern: "/admin", Handler: g.OverviewPage, Page: true, Access: edge.Moderator,
			Where: edge.Anywhere},
		{Method: "GET", Pattern: "/admin/welcome", Handler: g.WelcomePage, Page: true, Access: edge.Moderator,
			Where: edge.Anywhere},
		{Method: "POST", Pattern: "/admin/checklist", Form: g.ChecklistForm, Page: true, Access: edge.Operator,
			Audit: "settings.change"},
		{Method: "POST", Pattern: "/admin", Form: g.TestEmailForm, Page: true, Access: edge.Operator,
			Audit: edge.NotAudited, Timeout: testEmailTimeout},
		{Method: "GET", Pattern: "/spaces/{space}/checklist", Handler: g.SpaceChecklistPage, Page: true,
			Access: edge.Operator, Where: edge.InPath},
		{Method: "GET", Pattern: "/admin/security", Handler: g.SecurityPage, Page: true, Access: edge.Operator},
		{Method: "POST", Pattern: "/admin/security", Form: g.SecurityForm, Page: true, Access: edge.Operator,
			RecentAuth: true, Audit: "security.update"},
		{Method: "GET", Pattern: "/moderation/lockdown", Handler: g.LockdownPage, Page: true, Access: edge.Moderator,
			Where: edge.InQuery},
		{Method: "POST", Pattern: "/moderation/lockdown", Form: g.LockdownForm, Page: true, Access: edge.Moderator,
			Where: edge.InQuery, Audit: "lockdown.start"},
		{Method: "POST", Pattern: "/moderation/lockdown/texts", Form: g.AllowedTextForm, Page: true,
			Access: edge.Moderator, Where: edge.InQuery, Audit: "text.allow"},
		{Method: "POST", Pattern: "/moderation/lockdown/detection", Form: g.RaidDetectionForm, Page: true,
			Access: edge.Operator, Audit: "settings.change"},
		{Method: "POST", Pattern: "/programs/perspective", Form: g.PerspectiveForm, Page: true, Access: edge.Operator,
			Audit: "settings.change"},
		{Method: "GET", Pattern: "/site", Handler: g.SettingsPage, Page: true, Access: edge.Operator},
		{Method: "POST", Pattern: "/site", Form: g.SettingsForm, Page: true, Access: edge.Operator,
			Audit: "settings.change", Limit: edge.RuleLimit},
		{Method: "GET", Pattern: "/rules", Handler: g.RulesPage, Page: true, Access: edge.Anyone, NonMembers: true},
		{Method: "GET", Pattern: "/privacy", Handler: g.PrivacyPage, Page: true, Access: edge.Anyone, NonMembers: true},
		{Method: "POST", Pattern: "/announcement", Form: g.PutAwayForm, Page: true, Access: edge.Open,
			IgnoreCookie: true},
		{Method: "POST", Pattern: "/language", Form: g.LanguageForm, Page: true, Access: edge.Open,
			IgnoreCookie: true, NonMembers: true},
	}
}
