package users

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// hasDeletedData implements [shard.Spec.HasDeletedData], for replies with an account or a bio that has since been
// deleted.
func hasDeletedData(v *shard.View, reply shard.EncodedReply) bool {
	user := userInReply(reply)
	var current account
	if user.ID.IsZero() || !v.Get(accountKey(user.ID), &current) {
		return false
	}
	return current.User.Removed || (user.Bio != "" && current.User.Bio == "")
}

// userInReply returns the account in one of the service's replies, or the zero value. Replies have no stored type, so it
// tries each position that an account can have in them. It ignores an account that was already deleted, which has no
// email address. Another type can fit too, such as an invitation, but its ID is not an account's.
func userInReply(reply shard.EncodedReply) domain.User {
	var session domain.UserSession
	if reply.As(&session) && session.User.Email != "" {
		return session.User
	}

	var refreshed domain.Refreshed
	if reply.As(&refreshed) && refreshed.User.Email != "" {
		return refreshed.User
	}

	var change struct {
		User domain.User `cbor:"1,keyasint"`
	}
	if reply.As(&change) && change.User.Email != "" {
		return change.User
	}

	var user domain.User
	if reply.As(&user) && user.Email != "" {
		return user
	}
	return domain.User{}
}
