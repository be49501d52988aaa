using Broadsheet.Mail;
using Broadsheet.Site.Newsletters;

namespace Broadsheet.Audience.Sendings;

/// <summary>A reader or device that wants a sending's message at this moment.</summary>
/// <param name="ArticleIds">The stories that it wants.</param>
/// <param name="SendAsync">Makes one attempt to deliver the message.</param>
internal sealed record Addressee(
    IReadOnlyList<string> ArticleIds,
    Func<RenderedMessage, CancellationToken, Task<MailResult>> SendAsync
)
{
    /// <summary>The reader's access levels; none for a device, or without an account.</summary>
    public IReadOnlyList<string> Levels { get; init; } = [];

    /// <summary>The reason for which it must be left out all the same; null if there is none.</summary>
    public SkipReason? SkipReason { get; init; }
}
