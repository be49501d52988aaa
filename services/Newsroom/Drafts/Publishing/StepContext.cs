namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>The order to which a step belongs.</summary>
/// <param name="Order">The order.</param>
/// <param name="Progress">The results of the steps before.</param>
/// <param name="IsLate">Whether this is a later attempt, when the step may be done or overtaken.</param>
internal sealed record StepContext(StoredOrder Order, OrderProgress Progress, bool IsLate)
{
    /// <summary>Id of the article; a static page has none.</summary>
    public string ArticleId => Progress.ArticleId!;

    /// <summary>
    /// Whether the order must bring nothing more to readers. A later attempt has the newsroom's rights, so it must not
    /// act for a key whose work is reviewed.
    /// </summary>
    public bool IsCancelled => Order.Stop == OrderStop.Cancelled || (IsLate && Order.By.IsReviewed);

    /// <summary>Whether the article may still be sent.</summary>
    public bool MaySend => Order.Stop == OrderStop.None && !IsCancelled;
}
