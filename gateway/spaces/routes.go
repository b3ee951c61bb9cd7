package spaces

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route { return append(g.apiRoutes(), g.pageRoutes()...) }

func (g *Handlers) apiRoutes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/api/spaces", Handler: g.List, Access: edge.Anyone, Where: edge.Anywhere,
			Scope: domain.ScopeJudge},
		{Method: "POST", Pattern: "/api/spaces", Handler: g.Create, Access: edge.Operator, Scope: domain.ScopeSpaces,
			Audit: "space.create", Timeout: edge.ImportExpiry},
		{Method: "GET", Pattern: "/api/spaces/{space}", Handler: g.Get, Access: edge.Anyone, Scope: domain.ScopeRead},
		{Method: "PATCH", Pattern: "/api/spaces/{space}", Handler: g.Change, Access: edge.Operator,
			Scope: domain.ScopeSpaces, LesserScope: domain.ScopeJudge, RecentAuth: true, Audit: "space.change"},
		{Method: "DELETE", Pattern: "/api/spaces/{space}", Handler: g.Delete, Access: edge.Operator, RecentAuth: true,
			Audit: domain.AuditDeleteSpace, Replay: edge.ReplayNoContent},
		{Method: "GET", Pattern: "/api/spaces/{space}/presets", Handler: g.ListPresets, Access: edge.Operator},
		{Method: "POST", Pattern: "/api/spaces/{space}/presets", Handler: g.ApplyPreset, Access: edge.Operator,
			RecentAuth: true, Audit: "preset.apply", Timeout: edge.ImportExpiry, Replay: replayPreset},
		{Method: "GET", Pattern: "/api/spaces/{space}/members", Handler: g.ListMembers, Access: edge.Moderator,
			Scope: domain.ScopeModerate},
		{Method: "POST", Pattern: "/api/spaces/{space}/members", Handler: g.SetMember, Access: edge.Operator,
			Scope: domain.ScopeSpaces, RecentAuth: true, Audit: "member.set"},
		{Method: "DELETE", Pattern: "/api/spaces/{space}/members/{id}", Handler: g.RemoveMember, Access: edge.Operator,
			Scope: domain.ScopeSpaces, RecentAuth: true, Audit: "member.remove"},
		{Method: "POST", Pattern: "/api/spaces/{space}/leave", Handler: g.Leave, Access: edge.User,
			Replay: edge.ReplayNoContent},
		{Method: "GET", Pattern: "/api/spaces/{space}/trial", Handler: g.GetTrial, Access: edge.Moderator,
			Scope: domain.ScopeJudge},
	}
}

func (g *Handlers) pageRoutes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/admin/spaces", Handler: g.AdminListPage, Page: true, Access: edge.Moderator,
			Where: edge.Anywhere},
		{Method: "POST", Pattern: "/spaces", Form: g.CreateForm, Page: true, Access: edge.Operator,
			Audit: "space.create", Timeout: edge.ImportExpiry},
		{Method: "POST", Pattern: "/spaces/{space}/leave", Handler: g.LeaveForm, Page: true, Access: edge.User},
		{Method: "GET", Pattern: "/spaces/{space}/members", Handler: g.MembersPage, Page: true, Access: edge.Moderator},
		{Method: "POST", Pattern: "/spaces/{space}/members", Form: g.MemberForm, Page: true, Access: edge.Operator,
			RecentAuth: true, Audit: "member.set"},
		{Method: "GET", Pattern: "/spaces/{space}/settings", Handler: g.SettingsPage, Page: true,
			Access: edge.Operator},
		{Method: "POST", Pattern: "/spaces/{space}/settings", Form: g.SettingsForm, Page: true,
			Access: edge.Operator, RecentAuth: true, Audit: "space.change"},
		{Method: "GET", Pattern: "/spaces/{space}/trial", Handler: g.TrialPage, Page: true, Access: edge.Moderator},
		{Method: "POST", Pattern: "/spaces/{space}/trial", Form: g.TrialForm, Page: true, Access: edge.Operator,
			RecentAuth: true, Audit: "space.change"},
		{Method: "GET", Pattern: "/spaces/{space}/settings/export", Handler: g.ExportPage, Page: true,
			Access: edge.Operator},
		{Method: "POST", Pattern: "/spaces/{space}/settings/export", Form: g.DeleteForm, Page: true,
			Access: edge.Operator, RecentAuth: true, Audit: domain.AuditDeleteSpace},
		{Method: "POST", Pattern: "/spaces/{space}/rules/inherited", Form: g.InheritedRuleForm, Page: true,
			Access: edge.Operator, RecentAuth: true, Audit: "space.change", Timeout: edge.ImportExpiry},
		{Method: "GET", Pattern: "/spaces/{space}/rules/presets", Handler: g.PresetsPage, Page: true,
			Access: edge.Operator},
		{Method: "POST", Pattern: "/spaces/{space}/rules/presets", Form: g.PresetForm, Page: true,
			Access: edge.Operator, RecentAuth: true, Audit: "preset.apply", Timeout: edge.ImportExpiry},
	}
}
