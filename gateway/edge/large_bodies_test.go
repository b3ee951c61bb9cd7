package edge

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
)

func TestBodyBudgets(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, key := newLargeBodies(0), domain.ID{}
		ada, bo := domain.NewID(0, time.Now(), 1), domain.NewID(0, time.Now(), 2)
		first := b.acquire(ada, userBudget, bodyWait)
		if b.acquire(ada, 1, bodyWait) != nil {
			t.Error("a user exceeds their share")
		}
		second, third := b.acquire(bo, bodyBudget-userBudget, bodyWait), b.acquire(key, bodyBudget, bodyWait)
		if first == nil || second == nil || third == nil {
			t.Fatal("a user blocks another, or sessions block keys")
		}
		if b.acquire(bo, 1, bodyWait) != nil || b.acquire(key, 1, 0) != nil {
			t.Error("a budget is exceeded")
		}
		time.AfterFunc(bodyWait/2, first)
		waited := b.acquire(bo, 1, bodyWait)
		if waited == nil {
			t.Fatal("a waiting body does not get the space that became free")
		}
		for _, release := range []func(){first, second, third, waited} {
			release()
		}
		if b.reserved.Load() != 0 || len(b.users) != 0 || !b.sessions.TryAcquire(bodyBudget) {
			t.Errorf("%d bytes and %d users remain", b.reserved.Load(), len(b.users))
		}
	})
}

func TestAbandonedGrantExpires(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, h := newLargeBodies(0), new(fasthttp.RequestHeader)
		b.put(h, &bodyGrant{release: b.acquire(domain.ID{}, bodyBudget, 0)})
		if b.acquire(domain.ID{}, bodyBudget, 2*largeReading) == nil || b.find(h) != nil {
			t.Error("the grant has not expired")
		}
	})
}
