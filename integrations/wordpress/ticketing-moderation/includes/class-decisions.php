<?php
/**
 * Status changes in both directions.
 *
 * @package Ticketing
 */

declare( strict_types = 1 );

namespace Ticketing;

use WP_Comment;

/**
 * Applies the server's decisions to comments, and records those of WordPress's moderators, without echoing either.
 */
final class Decisions {
	/**
	 * The statuses that this plugin is setting, by comment ID.
	 *
	 * @var array<int, string>
	 */
	private array $expected = array();

	/**
	 * Registers the hooks.
	 */
	public function register(): void {
		add_action( 'transition_comment_status', array( $this, 'observe' ), 20, 3 );
		add_action( 'untrashed_post_comments', array( $this, 'apply_deferred' ) );
	}

	/**
	 * Gives a comment the status that follows from its item.
	 *
	 * @param Item $item The item.
	 */
	public function apply( Item $item ): void {
		$comment = get_comment( $item->comment_id );
		$status  = $item->status();
		if ( $comment instanceof WP_Comment && 'post-trashed' === $comment->comment_approved ) {
			$item->deferred = true;
			$item->save();
		}

		// Other statuses are left alone. Trash already is a rejection, and "post-trashed" belongs to the post.
		$movable = Item::is_rejected( $status ) ? array( '0', '1' ) : array( '0', '1', 'spam', 'trash' );
		if ( ! $comment instanceof WP_Comment || $status === $comment->comment_approved || ! in_array( $comment->comment_approved, $movable, true ) ) {
			return;
		}
		$this->expect( $item->comment_id, $status );
		if ( 'spam' === $status ) {
			wp_spam_comment( $comment );
		} elseif ( 'trash' === $status ) {
			wp_trash_comment( $comment );
		} else {
			wp_set_comment_status( $comment, '1' === $status ? 'approve' : 'hold' );
			// An approval adds this hook for the rest of the request, where it would notify about unrelated comments.
			remove_action( 'wp_set_comment_status', 'wp_new_comment_notify_postauthor' );
		}
	}

	/**
	 * Applies the verdicts that arrived while a post was in the trash. WordPress has just restored the earlier statuses.
	 *
	 * @param int|string $post_id The post's ID.
	 */
	public function apply_deferred( $post_id ): void {
		foreach ( Item::find( array( 'post_id' => (int) $post_id ) ) as $item ) {
			// Version 1.0 did not mark the verdicts that it skipped.
			$missed = 'reject' === $item->action && '' === $item->unsent && 'approved' === wp_get_comment_status( $item->comment_id );
			if ( $item->deferred || $missed ) {
				$item->deferred = false;
				$item->save();
				$this->apply( $item );
			}
		}
	}

	/**
	 * Announces a status change by this plugin, so that it is not mistaken for a moderator's decision.
	 *
	 * @param int    $comment_id The comment's ID.
	 * @param string $status     The new value of comment_approved.
	 */
	public function expect( int $comment_id, string $status ): void {
		$this->expected[ $comment_id ] = $status;
	}

	/**
	 * Handles a status change.
	 *
	 * @param int|string $new_status The name of the new status.
	 * @param int|string $old_status The name of the previous status.
	 * @param WP_Comment $comment    The comment, with its new status.
	 */
	public function observe( $new_status, $old_status, WP_Comment $comment ): void {
		$id       = (int) $comment->comment_ID;
		$status   = $comment->comment_approved;
		$expected = $this->expected[ $id ] ?? null;
		unset( $this->expected[ $id ] );
		$item = Item::load( $id );
		if ( null === $item || $status === $expected || 'delete' === $new_status ) {
			return;
		}

		$automatic = wp_doing_cron() || metadata_exists( 'comment', $id, 'akismet_rechecking' );
		if ( ! $automatic && self::is_moderator( $comment ) ) {
			$this->record( $item, $status );
			return;
		}
		$item->site_status = $status;
		$item->save();
		if ( $automatic && '1' === $status ) {
			$this->apply( $item ); // After its own outage, Akismet approves pending comments, including those that we hold.
		}
	}

	/**
	 * Queues the decision of a WordPress moderator. Moving a comment back to pending is no decision.
	 *
	 * @param Item   $item   The comment's item.
	 * @param string $status The status that the moderator chose.
	 */
	public function record( Item $item, string $status ): void {
		$item->site_status = $status;
		$item->unsent      = '';
		$item->unverified  = false;
		if ( '1' === $status ) {
			$item->unsent = 'approve';
		} elseif ( Item::is_rejected( $status ) ) {
			$item->unsent = 'reject';
		}
		$item->save();

		/**
		 * Fires after a moderator's change to a comment was queued for the ticketing server.
		 *
		 * @param int $comment_id The comment's ID.
		 */
		do_action( 'ticketing_decision_recorded', $item->comment_id );
	}

	/**
	 * Reports whether the current request comes from someone who may moderate a comment.
	 *
	 * @param WP_Comment $comment The comment.
	 */
	public static function is_moderator( WP_Comment $comment ): bool {
		return current_user_can( 'edit_comment', (int) $comment->comment_ID ) || ( defined( 'WP_CLI' ) && ! wp_doing_cron() );
	}
}
