<?php
/**
 * The choice of comments to check.
 *
 * @package Ticketing
 */

declare( strict_types = 1 );

namespace Ticketing;

use WP_Comment;

/**
 * Decides which comments are sent to the server, and which need a moderator whatever the rules say.
 */
final class Coverage {
	/**
	 * Matches the comment types in which WordPress and well-known plugins keep private notes and records.
	 */
	private const PRIVATE_TYPES = '/(^|[_-])(notes?|logs?)$|^(webhook_delivery|editorial-comment|block_comment|sensei_.*)$/';

	/**
	 * Reports whether a comment is checked.
	 *
	 * @param WP_Comment $comment The comment.
	 */
	public static function includes( WP_Comment $comment ): bool {
		// A plugin that has its own statuses stores records, not comments.
		$public = 1 !== preg_match( self::PRIVATE_TYPES, $comment->comment_type ) &&
			in_array( $comment->comment_approved, array( '', '0', '1', 'hold', 'approve', 'spam', 'trash' ), true );
		$empty  = '' === trim( $comment->comment_content . $comment->comment_author . $comment->comment_author_url );

		/**
		 * Filters whether a comment is sent to the ticketing server.
		 *
		 * @param bool       $check   Whether to check the comment.
		 * @param WP_Comment $comment The comment. A new one has no ID yet.
		 */
		return (bool) apply_filters( 'ticketing_check_comment', $public && ! $empty && ! self::is_trusted( $comment ), $comment );
	}

	/**
	 * Reports whether a comment is a trackback from a site that has no published one. Unlike with a pingback, WordPress
	 * does not verify that the sender links to the post.
	 *
	 * @param WP_Comment $comment A new comment.
	 */
	public static function is_first_trackback( WP_Comment $comment ): bool {
		if ( 'trackback' !== $comment->comment_type ) {
			return false;
		}
		$query = array(
			'type'   => 'trackback',
			'status' => 'approve',
			'search' => (string) wp_parse_url( $comment->comment_author_url, PHP_URL_HOST ),
			'number' => 100,
		);
		return ! in_array( Authors::of_comment( $comment ), array_map( array( Authors::class, 'of_comment' ), (array) get_comments( $query ) ), true );
	}

	/**
	 * Reports whether a comment is from a moderator or the post's author, whom WordPress trusts too, or from this site.
	 *
	 * @param WP_Comment $comment The comment.
	 */
	private static function is_trusted( WP_Comment $comment ): bool {
		$user = (int) $comment->user_id;
		return current_user_can( 'moderate_comments' ) || self::is_own_pingback( $comment ) || ( $user > 0 &&
			( user_can( $user, 'moderate_comments' ) || (int) get_post_field( 'post_author', (int) $comment->comment_post_ID ) === $user ) );
	}

	/**
	 * Reports whether a comment is a pingback from a published post of this site. The source must be the permalink
	 * itself: with more parameters, the page can show a visitor's text, such as the preview of a held comment.
	 *
	 * @param WP_Comment $comment The comment.
	 */
	private static function is_own_pingback( WP_Comment $comment ): bool {
		$source = html_entity_decode( $comment->comment_author_url, ENT_QUOTES, 'UTF-8' );
		$post   = 'pingback' === $comment->comment_type ? url_to_postid( $source ) : 0;
		return $post > 0 && 'publish' === get_post_status( $post ) && Site::address( (string) get_permalink( $post ) ) === Site::address( $source );
	}
}
