package node

import (
	"io"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/hooks"
	"ticketing/domain"
	"ticketing/internal/delivery/chat"
	"ticketing/test/testutil/poll"
)

func TestProblemIsAnnouncedInAChat(t *testing.T) {
	n := open(t, vfs.NewMem(), &later{})
	site := serve(t, n)
	service := hooks.NewClient(n.sys)
	problem := domain.AnnounceProblem{Check: "email", Message: "Email fails. Check smtp.url."}
	problem.ID = domain.DerivedCommandID("problem")
	if reached, err := service.AnnounceProblem(t.Context(), problem); reached != 0 || err != nil {
		t.Fatalf("without a chat: %d, %v", reached, err)
	}

	var received atomic.Value
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		received.Store(string(body))
	}))
	defer receiver.Close()

	id := domain.ID{0, 0, 1}
	origin, sealed, err := chat.SealURL(n.keys.Secret(), id, domain.ChatText, receiver.URL+"/topic")
	if err != nil {
		t.Fatal(err)
	}
	_, err = service.SetWebhook(t.Context(), domain.SetWebhook{By: domain.Principal{Roles: domain.RoleOperator}, ID: id,
		New: true, Format: domain.ChatText, URL: &origin, SealedURL: &sealed})
	if err != nil {
		t.Fatal(err)
	}

	if reached, err := service.AnnounceProblem(t.Context(), problem); reached != 1 || err != nil {
		t.Fatalf("with a chat: %d, %v", reached, err)
	}
	poll.Until(t, "the message arrives", func() bool { return received.Load() != nil })
	if got, want := received.Load(), "Server problem: Email fails. Check smtp.url. "+site+"/admin"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	poll.Until(t, "the delivery is known", func() bool {
		state, _ := service.ProblemDelivery(t.Context(), problem.ID)
		return state == domain.DeliveryDelivered
	})

	allClear := domain.AnnounceProblem{Check: "email", Message: "Email works.", Solved: true}
	if _, err := service.AnnounceProblem(t.Context(), allClear); err != nil {
		t.Fatal(err)
	}
	want := "All clear: Email works. " + site + "/admin"
	poll.Until(t, "the all-clear arrives", func() bool { return received.Load() == want })
}
