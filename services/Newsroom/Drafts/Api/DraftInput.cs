using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Text.Json;
using Broadsheet.Web;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>Checks the article that a request gives as the content of a draft.</summary>
internal sealed class DraftInput(Actor actor, UiText text, IOptions<SiteOptions> site, TimeProvider clock)
{
    // The sender's clock may be a little fast. The article API allows as much.
    private static readonly TimeSpan MaxAhead = TimeSpan.FromMinutes(5);

    // An article that was read from the API has these too. They stay with the stored article.
    private static readonly string[] SkippedFields =
    [
        "guid",
        "formerUrls",
        "firstPublished",
        "updated",
        "liveEnded",
        "notes",
        "embargo",
        "status",
    ];

    /// <summary>The reason to reject an article. Without one, the response will name the skipped fields.</summary>
    /// <param name="article">The fields as they were sent.</param>
    /// <param name="context">The request.</param>
    /// <param name="prefix">The path of the article within the request's JSON.</param>
    public Problem? Check(JsonObject article, HttpContext context, string prefix = "")
    {
        var skipped = article.Select(field => field.Key).Except(DraftArticle.Fields).ToList();
        if (skipped.Except(SkippedFields).FirstOrDefault() is { } unknown)
            return RequestFields.DescribeUnknown(prefix.TrimEnd('.'), unknown, DraftArticle.Fields);
        var content = JsonInput.Parse<DraftContent>(
            Encoding.UTF8.GetBytes(DraftArticle.Serialize(article)),
            site.Value.FindZone()
        );
        if (content.Problem is { } unreadable)
            return unreadable.Prefix(prefix) with
            {
                Field = prefix + (unreadable.Field ?? ProblemFields.FindField(unreadable.Detail)),
            };
        // Skipping these could publish what must wait.
        var isPublished = DraftArticle.GetText(article["status"]) is null or nameof(ArticleStatus.Published);
        if (!isPublished || !IsLifted(article["embargo"]))
            return new(text["draft.error.lifecycle"]);
        if (MayBeComing(article["firstPublished"]))
            return new Problem(text["draft.error.date"]).At(prefix + "firstPublished");
        if (DraftArticle.GetSection(article) is [_, ..] section && !actor.Reaches(SectionLimit.ToPath(section)))
            return new(text["error.section"], StatusCodes.Status403Forbidden);
        return UnknownFields.NoteSkipped(context, skipped.ConvertAll(name => prefix + name));
    }

    // Only an exact time counts, as the API writes it. A date or a time without an offset may end in any zone.
    private bool IsLifted(JsonNode? embargo) =>
        embargo is null
        || embargo is JsonValue value
            && value.TryGetValue(out DateTime end)
            && end.Kind != DateTimeKind.Unspecified
            && end.ToUniversalTime() <= clock.GetUtcNow().UtcDateTime;

    private bool MayBeComing(JsonNode? date)
    {
        var written = date?.ToString();
        if (string.IsNullOrEmpty(written))
            return false;
        return WallTime.Parse(written, site.Value.FindZone()) is not { } time || time > clock.GetUtcNow() + MaxAhead;
    }
}
