using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Legal;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.Templates;
using Broadsheet.Site.Comments;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;

namespace Broadsheet.Rendering.Comments;

/// <summary>The form for a comment, in a thread or on a page of its own. It says who may write.</summary>
internal static class WritingForm
{
    /// <param name="context">The edition.</param>
    /// <param name="strings">The words of the page.</param>
    /// <param name="visit">The article to write about.</param>
    /// <param name="article">That article; null if it is not public.</param>
    /// <param name="form">The reader's own state; null on a cached page, whose form must suit everybody.</param>
    public static SafeHtml Render(
        PageContext context,
        UiStrings strings,
        AccountVisit visit,
        Article? article,
        CommentForm? form
    )
    {
        var writers = CommentSettings.Record.Read(context.Records).Writers;
        // A gift link opens the article, but writing needs an account that opens it too.
        var readers = article?.RestrictedTo ?? [AccessLevels.Members];
        var tiers = context.Site.Tiers.Where(tier => tier.Opens(writers) && tier.Opens(readers));
        return Component.Render(
            "comments-write",
            strings,
            new
            {
                Action = visit.GetUrl(CommentPaths.Write),
                form?.Parent,
                IsCached = form is null,
                IsMember = form is { IsGuest: false },
                IsForAll = writers.Contains(AccessLevels.Members) && readers.Contains(AccessLevels.Members),
                Tiers = string.Join(", ", tiers.Select(tier => tier.Name)),
                JoinUrl = visit.GetUrl(AccountPaths.Join),
                Reply = GetField("reply"),
                Version = GetField("version") ?? $"{article?.Version}",
                Name = GetField("name"),
                Email = GetField("email"),
                Typed = GetField("text"),
                Notify = GetField("notify") is not null,
                Limit = CommentFormView.FormatLimit(CommentLimits.CommentLength, strings),
                Privacy = LegalView.RenderPrivacy(context, strings),
                AccountPaths.TrapField,
            }
        );

        string? GetField(string name) => form?.Fields.GetValueOrDefault(name);
    }
}
