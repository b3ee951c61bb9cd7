package gateway

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/openapi"
	"ticketing/internal/altcha"
	"ticketing/test/testutil/fields"
)

// describedTypes says which type each schema of the description is of. A property's own schema is named by a point, also that of a list's items.
var describedTypes = map[string]any{
	"Author": domain.Author{}, "FieldError": domain.FieldError{}, "Stats": domain.Totals{},

	"Post": api.Post{}, "PostList": api.List[api.Post]{}, "Comment": api.Comment{}, "CommentList": api.CommentList{},
	"Topic": api.Topic{}, "TopicList": api.List[api.Topic]{}, "UnreadState": domain.UnreadState{},
	"CommentTree": api.CommentTree{}, "TreeRow": api.TreeRow{}, "MoreReplies": api.MoreReplies{},
	"ReadMarker": api.ReadMarker{}, "ThreadRead": domain.ThreadRead{},
	"ThreadReadMarker": api.ThreadReadMarker{}, "SeenComment": domain.SeenComment{},
	"GoneComment": domain.GoneComment{},
	"FactorProof": api.FactorProof{}, "TOTPSetup": api.TOTPSetup{}, "RecoveryCodes": api.RecoveryCodes{},
	"Passkey": api.Passkey{}, "SecurityPolicy": api.SecurityPolicy{},
	"WidgetGrant": api.WidgetGrant{}, "WidgetSignOut": api.WidgetSignOut{},

	"EmbedSettings": domain.EmbedSettings{}, "EmbedPage": api.EmbedPage{}, "NewEmbedComment": api.NewEmbedComment{},
	"HostPage":    api.HostPage{},
	"EmbedThread": api.EmbedThread{}, "EmbedThreadInfo": api.EmbedThreadInfo{}, "EmbedViewer": api.EmbedViewer{},
	"EmbedRow": api.EmbedRow{}, "EmbedCounts": api.EmbedCounts{}, "PageLink": api.PageLink{},
	"ThreadPages": api.ThreadPages{}, "ThreadMerge": api.ThreadMerge{}, "AttachedThreads": api.AttachedThreads{},

	"EmbedThread.mergedPosts": api.EmbedPost{},

	"Draft": api.Draft{}, "DraftNotes": api.DraftNotes{}, "DraftNote": api.DraftNote{},
	"EmbedPreview": api.EmbedPreview{}, "Bookmark": api.Bookmark{}, "BookmarkList": api.List[api.Bookmark]{},
	"ExportedBookmark": domain.Bookmark{},

	"Likes":  api.Likes{},
	"Thread": api.Thread{}, "Hit": api.Hit{}, "HitList": api.List[api.Hit]{},
	"Notice": api.Notice{}, "Words": api.Words{}, "NoticeList": api.Notices{}, "Event": api.Event{}, "ImportRow": api.Row{}, "ImportResult": api.RowResult{},
	"DisabledUser": api.User{}, "Session": api.Session{}, "Person": api.Person{}, "PersonList": api.List[api.Person]{}, "Suspension": api.Suspension{},
	"AccountEntry": domain.AccountEntry{}, "PasswordLink": api.PasswordLink{}, "Token": api.Token{},

	"UserProfile": api.Profile{}, "HandleChange": api.HandleChange{}, "BioChange": api.BioChange{},
	"PostMove": api.PostMove{},

	"TicketList.items": api.Ticket{}, "TicketCase": api.Case{}, "TimelineEntry": api.Entry{}, "History": api.History{}, "PastItem": api.Past{},
	"TicketVersion":        api.TicketVersion{},
	"TicketsDecided.items": api.Decided{}, "TicketQueue": api.Queue{},

	"Rule": api.Rule{}, "Candidate": api.Candidate{}, "NewRule": api.RuleChange{}, "Promotion": api.Promotion{},
	"RuleList": api.RuleList{}, "RuleListChange": api.RuleListChange{}, "RuleListChanged": api.RuleListChanged{},
	"ListNote":     api.ListNote{},
	"PreviewInput": api.PreviewInput{}, "RulePreview": domain.RulePreview{}, "PreviewSample": domain.PreviewSample{},
	"RuleMatchCounts": domain.RuleMatchCounts{},

	"Deployment": domain.Deployment{}, "AppliedObject": domain.AppliedObject{}, "AppliedObjects": api.AppliedObjects{},
	"DryRun": domain.DryRun{}, "DraftRule": domain.DraftRule{}, "DraftList": domain.DraftList{},
	"DryRunResult": domain.DryRunResult{}, "DraftProblem": domain.DraftProblem{}, "Impact": domain.Impact{},
	"ImpactGroup": domain.ImpactGroup{}, "ImpactSample": domain.ImpactSample{},

	"Conditions": api.Conditions{}, "ConditionsChange": api.ConditionsChange{}, "RuleRevision": api.RuleRevision{},
	"HashList": api.HashList{}, "HashListSettings": api.HashListSettings{}, "HashListVersion": api.HashListVersion{},
	"Hashes": api.Hashes{}, "HashListRestore": api.HashListRestore{},
	"ChangedHashes": api.ChangedHashes{}, "Record.hashList": api.RecordHashes{}, "RecordImage": api.RecordImage{},
	"RuleRestore": api.RuleRestore{}, "NamedList": api.NamedList{}, "NamedListChange": api.NamedListChange{},
	"ListVersion": api.ListVersion{}, "ListUse": domain.ListUse{},
	"DecisionTest": domain.DecisionTest{}, "GoldenTest": domain.GoldenTest{},
	"RuleTrial": api.Trial{}, "RuleTried": api.Tried{}, "TrialCounts": domain.Counts{},
	"VersionStats": api.RuleStats{}, "VersionStats.failures": api.Cause{}, "VersionStats.matrix": api.AgreementRow{}, "VersionStats.samples": domain.StatsSample{},
	"PluginVersion": domain.PluginVersion{}, "Manifest": domain.Manifest{}, "RuleLimits": domain.RuleLimits{}, "Signature": domain.Signature{},
	"Signer": api.Signer{}, "VersionChange": api.VersionChange{}, "RuleUsage": domain.RuleUsage{}, "RuleLog": domain.RuleLog{},
	"Decision": domain.Decision{}, "RuleOutcome": domain.RuleOutcome{}, "Replay": domain.Replay{}, "RuleReplay": domain.RuleReplay{},

	"AuditEntry": api.AuditEntry{}, "AuditActor": api.AuditActor{}, "AuditTarget": api.AuditTarget{},
	"AuditCheckpoint": api.AuditCheckpoint{}, "AuditEntryList": api.List[api.AuditEntry]{},
	"DeviceAuthorization": api.DeviceAuthorization{},

	"EmailSettings": api.EmailSettings{}, "Follow": api.Follow{}, "FollowList": api.Follows{},
	"FollowState": api.FollowState{}, "MentionSuggestions": api.MentionSuggestions{},

	"Explanation": domain.Explanation{}, "Change": domain.Change{}, "StoppingRule": domain.StoppingRule{},
	"OverturnedReport": domain.OverturnedReport{}, "OverturnedCause": domain.OverturnedCause{},
	"OverturnedHit": domain.OverturnedHit{},
	"RuleMatch":     domain.RuleMatch{}, "Recall": domain.Recall{}, "RecallFilter": domain.RecallFilter{},
	"Import": domain.Import{}, "ImportCounts": domain.ImportCounts{}, "ImportUndoPlan": domain.ImportUndoPlan{},
	"NewImport":    api.NewImport{},
	"RecallCounts": domain.RecallCounts{}, "RecallPreview": domain.RecallPreview{}, "RecallSample": domain.RecallSample{},
	"RecallEstimate":  domain.RecallEstimate{},
	"RecallCandidate": domain.RecallCandidate{}, "RecallCandidates": domain.RecallCandidates{},

	"InvestigationSearch": api.InvestigationSearch{}, "SearchCancellation": api.SearchCancellation{},
	"InvestigationResult": domain.InvestigationResult{}, "InvestigationMatch": domain.InvestigationMatch{},
	"InvestigationCoverage": domain.InvestigationCoverage{}, "InvestigationPeriod": domain.InvestigationPeriod{},
	"InvestigationFacet": domain.InvestigationFacet{}, "Investigation": domain.Investigation{},
	"BulkPreview": domain.BulkPreview{}, "NewBulkAction": api.NewBulkAction{}, "BulkAction": domain.BulkAction{},
	"BulkCounts": domain.BulkCounts{},

	"ImageHashes": api.ImageHashes{}, "ReviewImage": api.ReviewImage{}, "ReviewImageMatch": api.ReviewImageMatch{},
	"ImageToBlock": api.ImageToBlock{}, "ImageBlockPreview": api.ImageBlockPreview{}, "ImageCopies": api.ImageCopies{},
	"NewImageBlock": api.NewImageBlock{},

	"RulePreset": api.RulePreset{}, "PresetStep": api.PresetStep{}, "SettingChange": api.SettingChange{},
	"PresetChoice": api.PresetChoice{},
	"NewTraining":  api.NewTraining{}, "Training": api.Training{}, "TrainingResult": domain.Confusion{},
	"TrainingChanges": api.TrainingChanges{}, "TrainingSample": api.TrainingSample{},

	"Learning": domain.Learning{}, "LearningSettings": api.LearningSettingsChange{}, "Lesson": domain.Lesson{},
	"LearningResult": domain.LearningResult{}, "LearningChange": domain.LearningChange{},
	"ActiveModel": domain.ActiveModel{}, "LearningItem": domain.LearningItem{},
	"LearningActivation": api.LearningActivation{}, "LearningLabel": api.LearningAnswer{},
	"ModeratorLabels": domain.ModeratorLabels{}, "LearningAlternative": domain.LearningAlternative{},
	"Tuning": api.Tuning{}, "TuningPeriod": api.TuningPeriod{}, "TuningPoint": api.TuningPoint{},
	"TuningEstimate": api.TuningEstimate{}, "TuningDrift": api.TuningDrift{}, "TuningChange": api.TuningChange{},
	"TuningShadows": api.TuningShadows{}, "UntunedRule": api.UntunedRule{}, "IneffectiveRule": api.IneffectiveRule{},

	"Backtest": api.Backtest{}, "NewBacktest": api.NewBacktest{}, "Label": api.Label{}, "BacktestReport": api.BacktestReport{},
	"BacktestRow": api.BacktestRow{}, "Confusion": api.Confusion{}, "BacktestSample": domain.Sample{},

	"ModelEndpoint": domain.ModelEndpoint{}, "ModelStatus": domain.ModelStatus{}, "ScoreBand": domain.ScoreBand{},
	"ModelAnswer": domain.ModelAnswer{}, "ModelLabel": domain.Scored{}, "ModelChange": api.ModelChange{},
	"NewModelTest": api.NewModelTest{}, "NewModelTrial": api.NewModelTrial{}, "ModelTrial": api.ModelTrial{},
	"ModelDisagreement": api.ModelDisagreement{},

	"Cluster": domain.ClusterStatus{}, "ClusterNode": domain.NodeStatus{}, "ShardGroup": domain.ShardStatus{}, "Replica": domain.ReplicaStatus{},
	"Letter": domain.DeadLetter{},

	"VerifyShard":       domain.VerifyShard{},
	"ShardVerification": domain.ShardVerification{},
	"ReplicaHash":       domain.ReplicaHash{},

	"PolicyRef": domain.PolicyRef{}, "Policy": domain.Policy{}, "NewPolicy": api.NewPolicy{}, "PolicySet": api.PolicySet{},
	"StrikeSettings": domain.StrikeSettings{}, "StrikeSettingsChange": api.StrikeSettingsChange{},
	"StrikeThreshold": domain.StrikeThreshold{}, "Strike": domain.Strike{}, "StrikeRecord": domain.StrikeRecord{},
	"Statement": api.Statement{}, "StatementText": api.StatementText{},

	"Raid": api.Raid{}, "RaidCopy": api.RaidCopy{}, "Lockdown": api.Lockdown{}, "NewLockdown": api.NewLockdown{},
	"RaidDetection": api.RaidDetection{}, "RaidDetectionChange": api.RaidDetectionChange{},
	"AllowedText": api.AllowedText{}, "NewAllowedText": api.NewAllowedText{},
	"Category": api.Category{}, "CategoryChange": api.CategoryChange{}, "CategoryList": api.List[api.Category]{},
	"AllowedTextList": api.List[api.AllowedText]{},

	"ExternalPerson": api.ExternalPerson{}, "ExternalItem": api.ExternalItem{}, "ExternalTicket": api.ExternalTicket{},
	"ExternalTicket.messages": api.ExternalMessage{}, "ExternalAuthor": api.ExternalAuthor{},
	"ExternalDecision": api.ExternalDecision{}, "Incumbent": api.Incumbent{}, "Decision.trial": domain.TrialActions{},
	"TrialReport": api.TrialReport{}, "TrialGroup": api.TrialGroup{}, "TrialEstimate": api.TrialEstimate{},
	"TrialExample": api.TrialExample{}, "EarlierTrial": api.EarlierTrial{},
	"ExternalReport": api.ItemReport{}, "ExternalAppeal": api.ExternalAppeal{},
	"ContextMessage": api.ContextMessage{}, "TicketMessage": api.TicketMessage{},
	"WebhookEventData.author": api.EventAuthor{}, "AuthorCounts": domain.Counts{},

	"NewLegalNotice": api.NewLegalNotice{}, "NoticeSender": api.NoticeSender{}, "NoticeReceipt": api.NoticeReceipt{},
	"LegalNotice": api.LegalNotice{}, "LegalNotice.replies": domain.LegalReply{}, "EventNotice": domain.NoticeResult{},
	"ReportResult":  domain.ReportResult{},
	"PublishReport": api.PublishReport{}, "TransparencyReport": domain.TransparencyReport{},
	"MedianTime": domain.MedianTime{}, "TransparencyMonth": domain.TransparencyMonth{},
	"ErrorRates": domain.ErrorRates{}, "ErrorRate": domain.ErrorRate{},

	"Invitation": api.Invitation{}, "NewInvitation": api.NewInvitation{}, "Challenge": altcha.Challenge{},
	"Challenge.parameters": altcha.Parameters{}, "AuthorNote": api.AuthorNote{}, "NewAuthorNote": api.NewAuthorNote{},
	"AuthorLabel": api.AuthorLabel{}, "NewAuthorLabel": api.NewAuthorLabel{}, "AppliedEffects": domain.AppliedEffects{},
	"ErasureProgress": domain.ErasureProgress{},
	"LinkUse":         api.LinkUse{}, "LinkedAuthor": api.LinkedAuthor{}, "SamePerson": api.SamePerson{},

	"Sanction": api.Sanction{}, "Sanction.content": api.SanctionContent{}, "NewSanction": api.NewSanction{},
	"SanctionedAuthor": api.SanctionedAuthor{}, "SanctionAppeal": api.SanctionAppeal{},
	"WebhookEventData.sanction": api.EventSanction{},
	"QualityRates":              api.QualityRates{}, "QualitySettings": api.QualitySettings{}, "QualitySample": api.QualitySample{},
	"QualitySamples": api.QualitySamples{}, "QualityReview": api.QualityReview{}, "QualityResult": api.QualityResult{},
	"QualityCorrection": api.QualityCorrection{}, "QualityStatistics": api.QualityStatistics{},
	"QualityAccuracy": api.QualityAccuracy{}, "QualityAgreement": api.QualityAgreement{},
	"QualityEstimate": api.QualityEstimate{},

	"Attachment": api.Attachment{}, "AttachmentRef": api.AttachmentRef{},

	"Branding": api.Branding{}, "BrandingChange": api.BrandingChange{}, "Logo": api.Logo{}, "Palette": api.Palette{},
	"FooterLink": api.FooterLink{}, "Record.branding": api.RecordBranding{},

	"Site": api.Site{}, "Announcement": api.Announcement{}, "Statistics": api.Statistics{}, "Period": api.Period{},
	"ModeratorFigures": api.Moderator{}, "Waiting": domain.Waiting{},

	"SpaceChange": domain.SpaceChange{}, "SpaceMember": api.SpaceMember{}, "NewSpaceMember": api.NewSpaceMember{},
	"ItemParent": api.Answered{}, "HitPlace": api.Place{}, "ItemError": api.ItemError{},
	"Space": api.Space{}, "NewSpace": api.NewSpace{}, "ModerationRequest": api.Judged{}, "ItemAuthor": api.Writer{},
	"JudgedImage": api.JudgedImage{}, "ItemImage": api.ItemImage{}, "ItemImageMatch": api.ItemImageMatch{},
	"Verdict": api.Verdict{}, "OutsideText": api.Outside{}, "VerdictLabel": api.VerdictLabel{},
	"OIDCSettings": api.OIDCSettings{}, "OIDCSettingsChange": api.OIDCSettingsChange{}, "OIDCProvider": api.OIDCProvider{},
	"NewOIDCProvider": api.NewOIDCProvider{}, "OIDCRoleMapping": domain.OIDCRoleMapping{},
	"LinkedIdentity": api.LinkedIdentity{},
	"Key":            api.Key{}, "NewKey": api.NewKey{}, "App": api.App{}, "NewApp": api.NewApp{},
	"Webhook": api.Webhook{}, "NewWebhook": api.NewWebhook{}, "WebhookReplay": api.WebhookReplay{},
	"WebhookEntry":          api.WebhookEntry{},
	"WebhookEntry.delivery": domain.Delivery{}, "CloudEvent": api.CloudEvent{}, "WebhookEventData": api.EventData{},
	"WebhookEventData.item": api.EventItem{}, "WebhookEventData.account": api.EventAccount{},
	"WebhookEventData.rule": api.EventRule{},

	"EventTicket": api.EventTicket{}, "EventProblem": domain.ServerProblem{},

	"Record": api.Record{}, "Record.published": api.PublishedRevision{}, "RecordDecision": api.RecordDecision{},
	"Record.restrictions": domain.AccountRestrictions{}, "Record.moderatorEdit": api.RecordEdit{},
	"Record.sanction": api.SanctionTerms{}, "Record.sanction.content": api.SanctionContent{},
	"Record.preferences": api.Preferences{}, "Record.preferences.follows": api.RecordFollow{},
	"Record.mentions":  api.RecordMention{},
	"Record.policySet": api.RecordPolicySet{}, "Record.origin": api.RecordOrigin{},
	"RecordGrounds":        api.RecordGrounds{},
	"RecordDecision.rules": api.RecordOutcome{}, "RecordBatch": api.RecordBatch{}, "RecordResults.items": api.RecordResult{},
}

// What the description says of an answer, and what the server's and the client's type have, are the same members.
func TestDescriptionMatchesTypes(t *testing.T) {
	m := loadModel(t)
	for name, v := range describedTypes {
		s := schemaAt(m, name)
		if s == nil {
			t.Errorf("there is no schema %s", name)
			continue
		}
		described, has := propertiesOf(m, s), fields.Members(reflect.TypeOf(v))
		for _, p := range described {
			if !slices.Contains(has, p) {
				t.Errorf("%s.%s is described, but %T has no such field", name, p, v)
			}
		}
		for _, f := range has {
			if !slices.Contains(described, f) {
				t.Errorf("%s lacks %s, which %T has", name, f, v)
			}
		}
	}
}

// schemaAt finds a schema by its name, followed by a dotted path of properties. For an array, it returns the items.
func schemaAt(m *openapi.Model, name string) *openapi.Schema {
	path := strings.Split(name, ".")
	s, ok := m.Schemas.Get(path[0])
	for i := 1; ok && i < len(path); i++ {
		if s, ok = s.Properties.Get(path[i]); ok && s.Items != nil {
			s = s.Items
		}
	}
	return s
}

// propertiesOf are the members that a schema describes, with those of the schemas that it is made of.
func propertiesOf(m *openapi.Model, s *openapi.Schema) (names []string) {
	if s.Ref != "" {
		s, _ = m.Schemas.Get(s.Name())
	}
	for _, p := range s.Properties {
		names = append(names, p.Key)
	}
	for _, part := range s.AllOf {
		names = append(names, propertiesOf(m, part)...)
	}
	return names
}

// Every type of package api is held to the description, or it is said here why not.
func TestTypesAreDescribed(t *testing.T) {
	undescribed := map[string]string{
		"Meta": "is in the header", "List": "is described with its items", "BacktestProgress": "is in a stream of events, which has no schema",
		"Custody":             "is embedded in Key, App and Webhook",
		"TicketDue":           "is embedded in Ticket",
		"InvestigationFilter": "is embedded in InvestigationSearch and NewBulkAction",
		"Attachments":         "is a list of Attachment",
		"AttachmentRefs":      "is a list of AttachmentRef",
		"ReviewImages":        "is a list of ReviewImage",
		"RowTags":             "is a list of strings",
		"TuningQuery":         "is in the query",
		"ExternalReport":      "is the part of ItemReport that released clients send",
		"ThreadStatus":        "is a string",
		"Thresholds":          "is a map in TuningPoint and TuningChange",
	}
	for _, v := range describedTypes {
		name, _, _ := strings.Cut(reflect.TypeOf(v).Name(), "[")
		undescribed[name] = "is described"
	}
	files, err := filepath.Glob("../api/*.go")
	if err != nil {
		t.Fatal(err)
	}
	n := 0
	for _, name := range files {
		f, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(f, func(node ast.Node) bool {
			if s, ok := node.(*ast.TypeSpec); ok && !s.Assign.IsValid() {
				if n++; undescribed[s.Name.Name] == "" {
					t.Errorf("add api.%s to describedTypes, or give the reason why it has no schema in undescribed",
						s.Name.Name)
				}
			}
			return true
		})
	}
	if n < 30 {
		t.Errorf("only %d types were found", n)
	}
}
