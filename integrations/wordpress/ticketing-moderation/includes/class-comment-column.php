<?php
/**
 * The column on the Comments screen.
 *
 * @package Ticketing
 */

declare( strict_types = 1 );

namespace Ticketing;

/**
 * Shows moderators the server's verdict and its reason.
 */
final class Comment_Column {
	private const NAME = 'ticketing';

	/**
	 * Registers the hooks.
	 */
	public function register(): void {
		add_filter( 'manage_edit-comments_columns', array( self::class, 'add' ) );
		add_action( 'manage_comments_custom_column', array( self::class, 'render' ), 10, 2 );
		add_action( 'admin_print_styles-edit-comments.php', array( self::class, 'add_style' ) );
	}

	/**
	 * Adds the column.
	 *
	 * @param array<string, string> $columns The headings by column name.
	 * @return array<string, string>
	 */
	public static function add( array $columns ): array {
		$columns[ self::NAME ] = esc_html__( 'Ticketing', 'ticketing-moderation' );
		return $columns;
	}

	/**
	 * Keeps the column narrower than the comment.
	 */
	public static function add_style(): void {
		wp_add_inline_style( 'list-tables', '.fixed .column-ticketing { width: 16%; }' );
	}

	/**
	 * Prints a cell.
	 *
	 * @param string     $column     The column's name.
	 * @param int|string $comment_id The comment's ID.
	 */
	public static function render( string $column, $comment_id ): void {
		$item = self::NAME === $column ? Item::load( (int) $comment_id ) : null;
		if ( null !== $item ) {
			printf( '<strong>%s</strong><br>%s', esc_html( self::summary( $item ) ), esc_html( $item->trial ? '' : $item->reason ) );
		}
	}

	/**
	 * Describes an item's state in a few words.
	 *
	 * @param Item $item The item.
	 */
	private static function summary( Item $item ): string {
		if ( $item->is_queued() ) {
			return __( 'Waiting to be sent', 'ticketing-moderation' );
		}
		if ( 'invalid' === $item->action ) {
			return __( 'Could not be checked', 'ticketing-moderation' );
		}
		if ( $item->by_moderator && 'hold' !== $item->action ) {
			return 'reject' === $item->action ? __( 'Rejected by a moderator', 'ticketing-moderation' ) : __( 'Approved by a moderator', 'ticketing-moderation' );
		}
		if ( $item->trial ) {
			return __( 'Recorded for the trial', 'ticketing-moderation' );
		}
		if ( $item->unverified && 'allow' === $item->action ) {
			return __( 'Held as the first trackback from its site', 'ticketing-moderation' );
		}
		$summaries = array(
			'allow'  => __( 'Allowed', 'ticketing-moderation' ),
			'flag'   => __( 'Allowed and flagged', 'ticketing-moderation' ),
			'reject' => __( 'Rejected', 'ticketing-moderation' ),
		);
		return $summaries[ $item->action ] ?? __( 'Held for review', 'ticketing-moderation' );
	}
}
