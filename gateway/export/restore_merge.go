package export

import (
	"fmt"
	"time"

	"ticketing/api"
	"ticketing/domain"
)

// report adds an outcome to a result. The warning is for [domain.RestoreKept].
func report(result *api.RecordResult, outcome domain.RestoreOutcome, warning string, args ...any) {
	switch outcome {
	case domain.RestoreCreated:
		result.Created = true
	case domain.RestoreUpdated:
		result.Changed = !result.Created
	case domain.RestoreKept:
		result.Warning = fmt.Sprintf(warning, args...)
	}
}

// hasBaselines reports whether a record may update what an earlier import has stored.
func (r *restorer) hasBaselines(rec *api.Record) bool {
	return rec.Origin != nil && !rec.Origin.ExportedAt.IsZero()
}

// exportedAt returns the time by which a record is ordered among those of other imports.
func (r *restorer) exportedAt(rec *api.Record) time.Time {
	if r.hasBaselines(rec) {
		return rec.Origin.ExportedAt
	}
	return r.at
}

// A setting is a value that staff can change on either server. It is empty while nobody has set it.
type setting struct {
	owner      domain.ID
	name       string
	here, file string
	// absent marks a setting that the export has no record for, unless this import has already merged one.
	absent bool
}

// mergeSetting calls apply if only the file has changed a setting since the last import, and then makes the file's
// value the baseline. Without baselines, the file's value applies only if the setting is empty here.
func (r *restorer) mergeSetting(rec *api.Record, s *setting, apply func() error) (_ domain.RestoreOutcome, err error) {
	base := domain.ImportBaseline{}
	at := r.exportedAt(rec)
	tracked := r.hasBaselines(rec)
	if tracked {
		base, err = r.g.Services.AccountRestorer.ImportBaseline(r.ctx, s.owner, s.name)
	}
	if err != nil || at.Before(base.ExportedAt) || (s.absent && at.Equal(base.ExportedAt)) {
		return domain.RestoreUnchanged, err
	}
	outcome := domain.MergeImported(base.Value, s.here, s.file)
	if outcome == domain.RestoreUpdated {
		err = apply()
	}
	if err == nil && tracked && base.Value+s.file != "" && (base.Value != s.file || at.After(base.ExportedAt)) {
		base.Value = s.file
		base.ExportedAt = at
		err = r.g.Services.AccountRestorer.SaveImportBaseline(r.ctx, r.meta(r.at), base)
	}
	return outcome, err
}
