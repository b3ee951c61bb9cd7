package imports

import (
	"bytes"
	"cmp"
	"encoding/json"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/content"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/importer"
	"ticketing/internal/importer/upload"
	"ticketing/internal/textfile"
)

const (
	pagePath = "/admin/imports"
	// noColumn is the value of a column menu that ignores a field. Other values are a column's name after "=".
	noColumn = "none"
	// detectFormat is the value of the upload form's format menu that leaves the choice to the server.
	detectFormat = "detect"
	// FileTooLarge explains [domain.MaxImportUpload].
	FileTooLarge = "The file is larger than 15 MB. Compress it with gzip, or import it with the command line " +
		"(ticketing import)."
)

// optionsForm is the part that the upload form and the preview's form share.
type optionsForm struct {
	Values  url.Values
	Formats []importer.Format
	Spaces  []domain.Space
	Detects bool // the form has a file, whose format can be detected
}

func newOptionsForm(c *edge.Call, values url.Values) (optionsForm, error) {
	if c.Sent != nil && c.Sent.Values.Has("format") {
		values = c.Sent.Values
	}
	spaces, err := c.Spaces()
	return optionsForm{Values: values, Formats: importer.Formats(), Spaces: spaces}, err
}

// formValues is the inverse of readOptions.
func formValues(im *domain.Import) (url.Values, error) {
	var o options
	if len(im.Options) > 0 {
		if err := json.Unmarshal(im.Options, &o); err != nil {
			return nil, err
		}
	}
	v := url.Values{
		"format":    {im.Format},
		"space":     {im.Space},
		"source":    {im.Source},
		"encoding":  {o.Encoding},
		"dateOrder": {o.DateOrder},
		"postTypes": {strings.Join(o.PostTypes, ", ")},
	}
	if o.Judge {
		v.Set("judge", "1")
	}
	v.Set("mapUrl", strings.Join(o.MapURL, "\n"))
	if o.IgnoreClosed {
		v.Set("ignoreClosed", "1")
	}
	for field, column := range o.Columns {
		v.Set("column-"+field, "="+column)
		if column == "" {
			v.Set("column-"+field, noColumn)
		}
	}
	return v, nil
}

func readOptions(c *edge.Call, f *edge.Form) (cmd domain.ChangeImport, err error) {
	cmd = domain.ChangeImport{
		Action: domain.ImportConfigure,
		Format: formatIn(f),
		Source: strings.TrimSpace(f.Get("source")),
	}
	if _, ok := importer.FormatNamed(cmd.Format); !ok {
		return cmd, domain.InvalidField("format", "Choose the format of the file.")
	}
	if domain.ImportedTitle(cmd.Source) != cmd.Source {
		return cmd, domain.InvalidField("source", "Enter a short name, such as the site’s domain.")
	}
	if cmd.Space = f.Get("space"); cmd.Space != domain.FirstSpace {
		spaces, err := c.Spaces()
		if !slices.ContainsFunc(spaces, func(s domain.Space) bool { return s.Slug == cmd.Space }) {
			return cmd, cmp.Or[error](err, domain.InvalidField("space", "Space not found."))
		}
	}
	o := options{
		Columns:   map[string]string{},
		DateOrder: f.Get("dateOrder"),
		Judge:     f.Get("judge") != "",
		Encoding:  strings.TrimSpace(f.Get("encoding")),
		PostTypes: strings.Fields(strings.ReplaceAll(
			f.Get("postTypes"), ",", " ")),
	}
	if err := o.readPages(f); err != nil {
		return cmd, err
	}
	for _, field := range importer.CSVFields() {
		choice := f.Get("column-" + field)
		if column, named := strings.CutPrefix(choice, "="); named {
			o.Columns[field] = column
		} else if choice == noColumn {
			o.Columns[field] = ""
		}
	}
	if cmd.Options, err = json.Marshal(&o); len(cmd.Options) > 8<<10 {
		return cmd, domain.Errorf(domain.Invalid, "The options are too long.")
	}
	return cmd, err
}

// formatIn returns the format that a form names, or else that of its file.
func formatIn(f *edge.Form) string {
	if chosen := f.Get("format"); chosen != detectFormat {
		return chosen
	}

	text, err := textfile.Open(bytes.NewReader(f.File), strings.TrimSpace(f.Get("encoding")))
	if err != nil {
		return "csv" // the preview fails with the same error in any format, and shows it
	}
	return importer.DetectFormat(text)
}

// readPages reads the options about the pages of threads.
func (o *options) readPages(f *edge.Form) error {
	o.IgnoreClosed = f.Get("ignoreClosed") != ""
	for line := range strings.Lines(f.Get("mapUrl")) {
		if line = strings.TrimSpace(line); line != "" {
			o.MapURL = append(o.MapURL, line)
		}
	}
	_, err := content.ParseURLMapping(o.MapURL)
	return err
}

func (g *Handlers) render(c *edge.Call, status int, template string, faults *web.FormErrors, data any) error {
	return g.Render(c, status, template,
		web.View{Title: "Imports", Errors: faults, Data: data, Assets: []string{"imports.css"}})
}

type listPage struct {
	optionsForm
	Imports                      []domain.Import
	MaxMiB, UnpackedMiB, MaxRows int
	Sample                       bool // the viewer can load the sample content
}

// ListPage shows the upload form and earlier imports.
func (g *Handlers) ListPage(c *edge.Call) error { return g.showList(c, http.StatusOK, nil) }

func (g *Handlers) showList(c *edge.Call, status int, faults *web.FormErrors) (err error) {
	page := listPage{
		MaxMiB:      domain.MaxImportUpload >> 20,
		UnpackedMiB: maxUnpacked >> 20,
		MaxRows:     maxRows,
	}
	preset := url.Values{"space": {string(c.QueryArgs().Peek("space"))}}
	if page.optionsForm, err = newOptionsForm(c, preset); err != nil {
		return err
	}
	page.Detects = true
	page.Sample = g.Config.Dev && c.MayOpen("/plugins", domain.FirstSpace)
	if embedded := g.embeddedSpaces(page.Spaces); len(embedded) == 1 && preset.Get("space") == "" {
		preset.Set("space", embedded[0].Slug)
	}
	if page.Imports, err = g.list(c); err != nil {
		return err
	}
	return g.render(c, status, "imports.html", faults, &page)
}

// UploadForm stores a file and starts its preview.
func (g *Handlers) UploadForm(c *edge.Call, f *edge.Form) error {
	im, err := g.upload(c, f)
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			faults *web.FormErrors) error {
			return g.showList(c, status, faults)
		})
	}
	return c.SeeOther(pagePath + "/" + im.ID.String())
}

func (g *Handlers) upload(c *edge.Call, f *edge.Form) (im domain.Import, err error) {
	configure, err := readOptions(c, f)
	switch {
	case err != nil:
		return im, err
	case f.FileName == "":
		return im, domain.InvalidField("file", "Choose a file.")
	case len(f.File) == 0:
		return im, domain.InvalidField("file", "The file is empty.")
	case len(f.File) > domain.MaxImportUpload:
		return im, domain.InvalidField("file", FileTooLarge)
	}
	name := cmp.Or(domain.ImportedTitle(f.FileName), "upload")
	if im, err = g.start(c, api.NewImport{Name: name, Format: configure.Format}, f.File); err != nil {
		return im, err
	}
	configure.ID = im.ID
	im, err = g.Services.Imports.ChangeImport(c.Context(), configure)
	return im, domain.Wrap("imports.upload", err)
}

type importPage struct {
	domain.Import
	optionsForm
	ByName       string
	Summary      *upload.Summary
	Mapping      *importer.Mapping
	Fields       []string
	MissingSites []missingSite
	UndoFailed   bool
}

// Column returns the columns that the preview used for a field.
func (p *importPage) Column(field string) string {
	var columns []string
	for _, f := range p.Mapping.Fields {
		if f.Field == field && f.Column != "" {
			columns = append(columns, f.Column)
		}
	}
	return strings.Join(columns, ", ")
}

// ImportPage shows an import's preview, progress or result.
func (g *Handlers) ImportPage(c *edge.Call) error { return g.showImport(c, http.StatusOK, nil) }

func (g *Handlers) showImport(c *edge.Call, status int, faults *web.FormErrors) (err error) {
	page := importPage{Fields: importer.CSVFields()}
	if page.Import, err = g.findStored(c); err != nil {
		return err
	}
	page.UndoFailed = page.State == domain.ImportUndone && page.Error != ""
	page.State = page.StateAt(c.At)
	values, err := formValues(&page.Import)
	if err == nil {
		page.optionsForm, err = newOptionsForm(c, values)
	}
	if err == nil && len(page.Report) > 0 {
		err = json.Unmarshal(page.Report, &page.Summary)
	}
	if err != nil {
		return err
	}
	if page.Summary != nil && len(page.Summary.Mappings) > 0 {
		page.Mapping = &page.Summary.Mappings[0].Mapping
	}
	if page.Summary != nil && page.State.Draft() {
		page.MissingSites = missingSites(page.Summary.UnshownThreads, page.Space, g.embeddedSpaces(page.Spaces))
	}
	page.ByName = g.NameLookup(c)(page.By)
	return g.render(c, status, "import.html", faults, &page)
}

// DraftForm previews an upload again with new options, imports it, or discards it.
func (g *Handlers) DraftForm(c *edge.Call) error {
	id, f, err := c.ItemForm()
	if err != nil {
		return err
	}
	cmd := domain.ChangeImport{}
	next := pagePath + "/" + id.String()
	switch f.Get("do") {
	case "confirm":
		cmd.Action = domain.ImportConfirm
		cmd.Lease, _ = strconv.ParseUint(f.Get("preview"), 10, 64) // 0 matches no preview
	case "discard":
		cmd.Action = domain.ImportDiscard
		next = pagePath
	default:
		cmd, err = readOptions(c, f)
	}
	if err == nil {
		_, err = g.change(c, cmd)
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			fs *web.FormErrors) error {
			return g.showImport(c, status, fs)
		})
	}
	return c.SeeOther(next)
}

type undoPage struct {
	domain.Import
	Plan domain.ImportUndoPlan
}

// UndoPage asks for confirmation, and says what the undo would delete and keep.
func (g *Handlers) UndoPage(c *edge.Call) error { return g.showUndo(c, http.StatusOK, nil) }

func (g *Handlers) showUndo(c *edge.Call, status int, faults *web.FormErrors) error {
	im, plan, err := g.plan(c)
	if err != nil {
		return err
	}
	return g.render(c, status, "import_undo.html", faults, &undoPage{im, plan})
}

// UndoForm starts to undo an import.
func (g *Handlers) UndoForm(c *edge.Call, _ *edge.Form) error {
	im, err := g.change(c, domain.ChangeImport{Action: domain.ImportUndo})
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			faults *web.FormErrors) error {
			return g.showUndo(c, status, faults)
		})
	}
	return c.SeeOther(pagePath + "/" + im.ID.String())
}
