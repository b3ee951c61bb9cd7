// Package users is the service that owns accounts and sessions. An account's slot is a keyed hash of its normalized
// email address, so a single shard can enforce that the address is unique.
package users

import (
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// Name is the service's name.
const Name = "users"

// New returns the specification of the users service.
func New() shard.Spec {
	s := &service{}
	return shard.Spec{
		Service: Name,
		Handlers: []shard.Handler{
			shard.Command(opSignUp, s.signUp),
			shard.Query(opCredentials, s.credentials),
			shard.Query(opUser, s.user),
			shard.Command(opSetRoles, s.setRoles),
			shard.Command(opNotePromotion, notePromotion),
			shard.Command(opStartSession, committed(s.startSession)),
			shard.Query(opFactors, describeFactors),
			shard.Command(opBeginTOTP, committed(beginTOTP)),
			shard.Command(opConfirmTOTP, committed(confirmTOTP)),
			shard.Command(opRemoveTOTP, committed(s.removeTOTP)),
			shard.Command(opReplaceRecoveryCodes, committed(replaceRecoveryCodes)),
			shard.Command(opVerifyFactor, committed(verifyFactor)),
			shard.Command(opResetFactors, s.resetFactors),
			shard.Command(opRenewSession, s.renewSession),
			shard.Command(opEndSession, s.endSession),
			shard.Query(opSession, s.session),
			shard.Query(opSessions, s.listSessions),
			shard.Command(opRefreshSession, s.refreshSession),
			shard.Command(opSetPassword, s.setPassword),
			shard.Query(opPasskeys, listPasskeys),
			shard.Command(opAddPasskey, addPasskey),
			shard.Command(opUsePasskey, usePasskey),
			shard.Command(opRenamePasskey, renamePasskey),
			shard.Command(opRemovePasskey, s.removePasskey),
			shard.Command(opRemovePassword, committed(removePassword)),
			shard.Command(opSetName, s.setName),
			shard.Command(opClaimHandle, s.claimHandle),
			shard.Command(opRetireHandle, s.retireHandle),
			shard.Query(opHandleClaim, s.handleClaim),
			shard.Query(opHandleState, s.handleState),
			shard.Command(opAssignHandle, s.assignHandle),
			shard.Query(opListAccounts, s.listAccounts),
			shard.Query(opHandleSweep, s.handleSweep),
			shard.Command(opSaveHandleSweep, s.saveHandleSweep),
			shard.Command(opSetMute, s.setMute),
			shard.Command(opSetBookmark, setBookmark),
			shard.Command(opSetBio, setBio),
			shard.Command(opApplyBioTicket, applyBioTicket),
			shard.Command(opApplySignUpTicket, applySignUpTicket),
			shard.Command(opSpend, spend),
			shard.Command(opChangeInvitation, changeInvitation),
			shard.Query(opInvitations, invitations),
			shard.Command(opChangePicture, changePicture),
			shard.Command(opStartDeviceGrant, startDeviceGrant),
			shard.Command(opDecideDeviceGrant, decideDeviceGrant),
			shard.Query(opDeviceGrant, deviceGrant),
			shard.Command(opSetDisabled, s.setDisabled),
			shard.Command(opRemoveUser, s.removeUser),
			shard.Command(opStartErasure, startErasure),
			shard.Command(opFinishErasure, finishErasure),
			shard.Query(opLeftAddress, leftAddress),
			shard.Command(opForgetAddress, forgetAddress),
			shard.Query(opListImported, listImported),
			shard.Command(opUndoImport, s.undoImport),
			shard.Command(opReleaseHandle, releaseHandle),
			shard.Command(opStartProof, s.startProof),
			shard.Command(opResetPassword, s.resetPassword),
			shard.Command(opVerifyEmail, s.verifyEmail),
			shard.Command(opSuspend, s.suspend),
			shard.Command(opGiveName, s.giveName),
			shard.Command(opWishName, s.requestName),
			shard.Command(opStartHandover, s.startHandover),
			shard.Query(opAccountLog, s.accountLog),
			shard.Command(opMoveEmail, s.startEmailChange),
			shard.Command(opChangeEmail, s.changeEmail),
			shard.Command(opRestoreEmail, s.restoreEmail),
			shard.Command(opClaimEmail, s.claimEmail),
			shard.Command(opReleaseEmail, s.releaseEmail),
			shard.Query(opNextEmail, s.nextEmail),
			shard.Query(opCredentialsOf, s.credentialsOf),
			shard.Query(opFormers, s.formers),
			shard.Query(opProven, s.userForResetToken),
			shard.Command(opReadNotices, s.readNotices),
			shard.Command(opMarkRead, s.markRead),
			shard.Command(opKeepMail, s.updateMail),
			shard.Query(opMails, s.mails),
			shard.Command(opChangeFollows, s.changeFollows),
			shard.Command(opChangeEmailSettings, s.changeEmailSettings),
			shard.Query(opGuestEmail, guestEmail),
			shard.Query(opGuestsWithEmail, guestsWithEmail),
			shard.Command(opSetGuestEmail, setGuestEmail),
			shard.Command(opClaimGuestConfirmation, claimGuestConfirmation),
			shard.Command(opConfirmGuestEmail, confirmGuestEmail),
			shard.Command(opQueueNotifications, s.queueNotifications),
			shard.Query(opNotifiedUpTo, s.notifiedUpTo),
			shard.Query(opDueNotifications, s.dueNotifications),
			shard.Query(opIdentities, listIdentities),
			shard.Command(opLinkIdentity, linkIdentity),
			shard.Command(opUpdateIdentity, updateIdentity),
			shard.Command(opUnlinkIdentity, unlinkIdentity),
			shard.Command(opChangeGrant, s.changeGrant),
			shard.Command(opProviderLogout, s.logOutAtProvider),
			shard.Query(opProviderSessions, findProviderSession),
			shard.Query(opIdentityClaim, readIdentityClaim),
			shard.Command(opClaimIdentity, claimIdentity),
			shard.Command(opReleaseIdentity, releaseIdentity),
			shard.Query(opAppUser, s.appUser),
			shard.Command(opEnterByApp, s.enter),
			shard.Command(opSetAppEmail, s.setAppEmail),
			shard.Command(opInheritSuspension, s.inheritSuspension),
			shard.Command(opRecordCopy, recordCopy),
			shard.Query(opSuspensionCopies, suspensionCopies),
			shard.Query(opImportBaseline, importBaseline),
			shard.Command(opSaveImportBaseline, saveImportBaseline),
			shard.Query(opAccountOrigin, accountOrigin),
			shard.Command(opRestoreAccount, s.restoreAccount),
			shard.Command(opRestoreAddress, restoreAddress),
			shard.Command(opRestorePreferences, restorePreferences),
		},
		Tidy:        s.cleanup,
		KeepExpired: keepExpired,

		HasDeletedData: hasDeletedData,
		Export:         export,
	}
}

// The service's tables.
const (
	tableAccount = 'a' // user id → account
	tableEmail   = 'e' // slot, email → user id
	tableSession = 's' // user id, session id → session
	tableProof   = 'p' // user id, kind(1) → proof
	tableHeld    = 'h' // slot, email → claim, which reserves a user's former address
	tableTried   = 't' // user id → time of the last attempt to sign up with the account's email address
)

// account is the stored record of a user. The password hash leaves the service only in Credentials.
type account struct {
	User domain.User `cbor:"1,keyasint"`
	Hash string      `cbor:"2,keyasint,omitempty"`
	// Formers are the previous email addresses that can be restored, oldest first.
	Formers []former `cbor:"3,keyasint,omitempty"`
	// Identities are oldest first. MappedRoles are those of User.Roles that only they grant.
	Identities  []domain.LinkedIdentity `cbor:"120,keyasint,omitempty"`
	MappedRoles domain.Roles            `cbor:"121,keyasint,omitempty"`
	// Foreign is the placeholder address that identifies the user of an SSO app.
	Foreign string `cbor:"4,keyasint,omitempty"`
	// LateBanUntil is the lateBanDeadline of a deleted account.
	LateBanUntil time.Time `cbor:"170,keyasint,omitzero"`
	// FormerHandles are oldest first.
	FormerHandles []formerHandle `cbor:"5,keyasint,omitempty"`
	// RemovedBios has the bioHash of each bio that a moderator has removed, oldest first.
	RemovedBios []uint64    `cbor:"230,keyasint,omitempty"`
	BioApproval bioApproval `cbor:"231,keyasint,omitzero"`
	// Permanent exempts an unconfirmed account from spam retention.
	Permanent bool `cbor:"800,keyasint,omitempty"`
}

func accountKey(id domain.ID) shard.Key { return shard.KeyOf(tableAccount, id) }

func emailKey(slot domain.Slot, email string) shard.Key {
	return shard.KeyAt(tableEmail, slot, []byte(email))
}

func proofKey(user domain.ID, k domain.ProofKind) shard.Key {
	return shard.KeyOf(tableProof, user, []byte{byte(k)})
}

func triedKey(user domain.ID) shard.Key { return shard.KeyOf(tableTried, user) }

func sessionKey(user, session domain.ID) shard.Key {
	return shard.KeyOf(tableSession, user, session[:])
}

// export emits all accounts with their read markers, follows, mutes and bookmarks, to bootstrap a read model.
func export(v *shard.View, emit func(domain.EventData) error) (err error) {
	v.Scan(nil, func(k shard.Key, decode func(any)) bool {
		if k.Table() == tableReadMarkers {
			err = exportReadMarker(k, decode, emit)
			return err == nil
		}
		if k.Table() == tableFollows {
			err = exportFollows(k, decode, emit)
			return err == nil
		}
		if k.Table() == tableNotices {
			err = exportNotices(k, decode, emit)
			return err == nil
		}
		if k.Table() == tableMutes {
			err = exportMutes(decode, emit)
			return err == nil
		}
		if k.Table() == tableBookmarks {
			err = exportBookmarks(v, decode, emit)
			return err == nil
		}
		if k.Table() != tableAccount {
			return true
		}
		var a account
		decode(&a)
		err = emit(&domain.UserSignedUp{User: a.User})
		return err == nil
	})
	return err
}
