namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>The reason why an order must not send its article. One that has arrived is still recorded.</summary>
internal enum OrderStop
{
    None,

    /// <summary>The draft was published again.</summary>
    Superseded,

    /// <summary>An editor has cancelled it. It sends no mail or post either.</summary>
    Cancelled,
}
