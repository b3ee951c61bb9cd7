package imports

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/api/imports", Handler: g.List, Access: edge.Operator},
		{Method: "POST", Pattern: "/api/imports", Handler: g.Start, Access: edge.Operator, Audit: "import.start"},
		{Method: "GET", Pattern: "/api/imports/{id}", Handler: g.Get, Access: edge.Operator},
		{Method: "POST", Pattern: "/api/imports/{id}/finish", Handler: g.Finish, Access: edge.Operator,
			Audit: "import.finish", Timeout: edge.ImportExpiry},
		{Method: "GET", Pattern: "/api/imports/{id}/undo", Handler: g.PlanUndo, Access: edge.Operator,
			Timeout: edge.ImportExpiry},
		{Method: "POST", Pattern: "/api/imports/{id}/undo", Handler: g.Undo, Access: edge.Operator,
			Audit: "import.undo"},

		{Method: "GET", Pattern: "/admin/imports", Handler: g.ListPage, Page: true, Access: edge.Operator},
		{Method: "POST", Pattern: "/admin/imports", Form: g.UploadForm, Page: true, Access: edge.Operator,
			Audit: "import.start", Limit: domain.MaxImportUpload + edge.FormOverhead, TooLarge: FileTooLarge,
			Timeout: edge.ImportExpiry},
		{Method: "GET", Pattern: "/admin/imports/{id}", Handler: g.ImportPage, Page: true, Access: edge.Operator},
		{Method: "POST", Pattern: "/admin/imports/{id}", Handler: g.DraftForm, Page: true, Access: edge.Operator,
			Audit: "import.confirm"},
		{Method: "GET", Pattern: "/admin/imports/{id}/undo", Handler: g.UndoPage, Page: true, Access: edge.Operator,
			Timeout: edge.ImportExpiry},
		{Method: "POST", Pattern: "/admin/imports/{id}/undo", Form: g.UndoForm, Page: true, Access: edge.Operator,
			Audit: "import.undo"},
	}
}
