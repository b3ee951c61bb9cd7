package perspective

import (
	"strings"

	"ticketing/gateway/edge"
)

// Discovery serves the discovery document, from which Google's client libraries generate the two methods.
func (g *Handlers) Discovery(c *edge.Call) error {
	if version := c.QueryArgs().Peek("version"); len(version) > 0 && string(version) != "v1alpha1" {
		return edge.NotFound()
	}
	return c.Reply(200, discoveryDocument(g.Origin(c)+"/"))
}

type object = map[string]any

// discoveryDocument returns the discovery document for a server with the base URL root.
func discoveryDocument(root string) object {
	text := object{"type": "string"}
	number := object{"type": "number", "format": "double"}
	yes := object{"type": "boolean"}
	texts := object{"type": "array", "items": text}
	schema := func(id string, properties object) object {
		return object{"id": id, "type": "object", "properties": properties}
	}
	ref := func(id string) object { return object{"$ref": id} }
	each := func(of object) object { return object{"type": "object", "additionalProperties": of} }
	schemas := object{}
	for id, properties := range map[string]object{
		"TextEntry":           {"text": text, "type": text},
		"AttributeParameters": {"scoreType": text, "scoreThreshold": number},
		"Score":               {"value": number, "type": text},
		"SpanScore":           {"begin": object{"type": "integer", "format": "int32"}, "end": object{"type": "integer", "format": "int32"}, "score": ref("Score")},
		"AttributeScores":     {"summaryScore": ref("Score"), "spanScores": object{"type": "array", "items": ref("SpanScore")}},
		"AnalyzeCommentRequest": {"comment": ref("TextEntry"), "requestedAttributes": each(ref("AttributeParameters")), "languages": texts,
			"spanAnnotations": yes, "doNotStore": yes, "clientToken": text, "sessionId": text, "communityId": text,
			"dropUnsupportedAttributes": yes},
		"AnalyzeCommentResponse": {"attributeScores": each(ref("AttributeScores")), "languages": texts, "detectedLanguages": texts, "clientToken": text},
		"SuggestCommentScoreRequest": {"comment": ref("TextEntry"), "attributeScores": each(ref("AttributeScores")), "languages": texts,
			"clientToken": text, "communityId": text},
		"SuggestCommentScoreResponse": {"clientToken": text},
	} {
		schemas[id] = schema(id, properties)
	}
	method := func(name, message string) object {
		path := "v1alpha1/comments:" + name
		return object{
			"id":             "commentanalyzer.comments." + name,
			"httpMethod":     "POST",
			"path":           path,
			"flatPath":       path,
			"parameters":     object{},
			"parameterOrder": []string{},
			"request":        ref(message + "Request"),
			"response":       ref(message + "Response"),
		}
	}
	return object{
		"kind":             "discovery#restDescription",
		"discoveryVersion": "v1",
		"protocol":         "rest",
		"id":               "commentanalyzer:v1alpha1",
		"name":             "commentanalyzer",
		"version":          "v1alpha1",
		"title":            "Scores of comments, as Perspective gave them",
		"rootUrl":          root,
		"baseUrl":          root,
		"servicePath":      "",
		"batchPath":        "v1alpha1/batch",
		"parameters":       standardParameters(),
		"schemas":          schemas,
		"resources": object{"comments": object{"methods": object{
			"analyze":      method("analyze", "AnalyzeComment"),
			"suggestscore": method("suggestscore", "SuggestCommentScore"),
		}}},
	}
}

// standardParameters are the query parameters of every Google API. Client libraries send only those that the document
// lists. The server reads key and ignores the others.
func standardParameters() object {
	all := object{"prettyPrint": object{"type": "boolean", "location": "query"}}
	const names = "$.xgafv access_token alt callback fields key oauth_token quotaUser uploadType upload_protocol"
	for name := range strings.FieldsSeq(names) {
		all[name] = object{"type": "string", "location": "query"}
	}
	return all
}
