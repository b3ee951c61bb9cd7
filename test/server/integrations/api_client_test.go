package integrations_test

import (
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"testing"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// operationsForBrowsers are the operations that the Go client has no use for.
var operationsForBrowsers = []string{
	"createWidgetToken", "getChallenge", "getEmbedThreadWithToken", "getGuestChallenge",
	"previewEmbedComment", "signIn",
}

// A clientStep calls the methods of one feature, and checks their results. It sends no raw API requests, because
// these would count as calls too.
type clientStep func(*testing.T, *testserver.Site)

// clientScenarios each have a server, on which their steps run in order.
var clientScenarios = map[string][]clientStep{
	"accounts": {
		callPeople, callProfiles, callTOTP, callPasskeys, callOIDC, callDeviceGrant, callSessions, callAccount,
	},
	"forum": {
		callPosts, callComments, callReading, callNotifications, callRemovals, callLikesAndLocks, callEmbedding,
		callImages, callCategories,
	},
	"review": {
		callTickets, callAppeals, callSanctions, callAuthorNotes, callLegalNotices, callPolicies, callLinkedAuthors,
	},
	"oversight": {
		callQuality, callExplanations, callRecalls, callInvestigations, callRaidDefenses,
	},
	"rules": {
		callBacktests, callDecisions, callRuleEditor, callRuleTrials, callHashLists, callTuning, callDeployment,
	},
	"plugins": {
		callPlugins, callSigners, callRollouts, callQuarantine,
	},
	"learning": {
		callSpamTraining, callLearning, callPresets, callModels,
	},
	"integrations": {
		callSpaces, callAPIKeys, callApps, callModerationAPI, callWebhooks, callImports, callExport,
	},
	"administration": {
		callSite, callBranding, callInvitations, callAudit, callOperations, callCluster,
	},
}

const uncalledOperationHint = `Add a method to package client, and check its result in the api_client_*_test.go file of
its subject. List a new function in clientScenarios. If only browsers need it, add it to operationsForBrowsers instead.`

// The Go client has a method for every operation, and the server understands it.
func TestGoClient(t *testing.T) {
	t.Parallel()
	called := map[string]bool{}
	ran := 0

	for _, name := range slices.Sorted(maps.Keys(clientScenarios)) {
		t.Run(name, func(t *testing.T) {
			ran++
			s := startAPISite(t)
			for _, step := range clientScenarios[name] {
				step(t, s)
			}
			recordSuccessfulRoutes(s, called)
		})
	}
	t.Run("setup", func(t *testing.T) {
		ran++
		s, token := startSiteBeforeSetup(t)
		root := must(s.Client("", "").SetUp(s.Ctx, token, "root@example.org", testserver.Password, "Root"))
		assert.Equal(t, "the first operator", root.Name, "Root")
		recordSuccessfulRoutes(s, called)
	})
	if t.Failed() || ran <= len(clientScenarios) {
		return // a scenario ended early, or -run left it out
	}

	for _, op := range apiDescription().Operations {
		_, refused := standaloneRefusals[op.ID] // callCluster checks these
		if !called[op.Method+" "+op.Path] && !refused && !slices.Contains(operationsForBrowsers, op.ID) {
			t.Errorf("the Go client has no successful call of %s. %s", op.ID, uncalledOperationHint)
		}
	}
}

var successCounter = regexp.MustCompile(`ticketing_http_requests_total\{class="2xx",method="(\w+)",route="([^"]+)"`)

// recordSuccessfulRoutes adds the method and pattern of each route that has had a success, from the server's metrics.
func recordSuccessfulRoutes(s *testserver.Site, routes map[string]bool) {
	metrics := httptest.NewRecorder()
	s.Node.Metrics().ServeHTTP(metrics, httptest.NewRequest(http.MethodGet, "/metrics", http.NoBody))
	for _, match := range successCounter.FindAllStringSubmatch(metrics.Body.String(), -1) {
		routes[match[1]+" "+match[2]] = true
	}
}

// readDownload takes the results of a client's method that returns a stream.
func readDownload(body io.ReadCloser, err error) string {
	defer must(body, err).Close()
	return string(must(io.ReadAll(body)))
}

// onlyItem ends the test unless a list has exactly one element.
func onlyItem[T any](t *testing.T, list []T) T {
	t.Helper()
	if len(list) != 1 {
		t.Fatalf("got %d elements, want one: %+v", len(list), list)
	}
	return list[0]
}
