using Broadsheet.Clients.Storage;
using Broadsheet.Content.Articles;
using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Site;
using Broadsheet.Text;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Intake.LivePosts;

/// <summary>Cleans posts of live blogs like articles, and sends them to Storage.</summary>
internal sealed class LivePostSender(
    StorageClient storage,
    PictureAttacher pictures,
    IOptions<SiteOptions> site,
    IOptions<IngestionOptions> options,
    TimeProvider time
)
{
    private const int MaxBody = 20_000;
    private const int MaxPictures = 10;

    // Replaces the text in a change without text, because the rules for articles require one.
    private const string Placeholder = "Post";

    // The sender's clock may be a little fast.
    private static readonly TimeSpan MaxAhead = TimeSpan.FromMinutes(5);

    // Nothing adds a post's pictures later. The gateway gives up on the request after 30 seconds.
    private static readonly TimeSpan MaxPictureWait = TimeSpan.FromSeconds(20);

    /// <summary>The id of a post. The same guid in the same article always has the same id.</summary>
    public static string GetId(string articleId, string guid) => ArticleIdentity.GetId(articleId, guid, null, "", "");

    /// <summary>
    /// Stores a new post or a change. <paramref name="edit"/> has the members without text, such as the time.
    /// </summary>
    public async Task<Result<LivePost>> SendAsync(
        string articleId,
        string postId,
        LivePostRequest request,
        LivePostEdit edit,
        CancellationToken cancellation
    )
    {
        var cleaned = ReadingBudget.Run(options.Value.ReadingBudget, () => Clean(request));
        if (!cleaned.Ok)
            return cleaned.Problem;
        var content = cleaned.Value;
        // Pictures in the text do not count, only those that the request names.
        var named = content with { Body = "" };
        if (PictureAttacher.NeedsPictures(named))
            named = (await pictures.AttachPicturesAsync(named, cancellation, extraWait: MaxPictureWait)).Article;
        return await storage.EditPostAsync(
            articleId,
            postId,
            edit with
            {
                Headline = request.Headline is null ? null : content.Headline,
                Body = request.Body is null ? null : content.Body,
                Bylines = request.Bylines is null ? null : content.Bylines,
                Pictures = request.Pictures is null ? null : named.Pictures,
                Published = request.Published?.TruncateToMilliseconds(),
                IsPinned = request.IsPinned,
                IsKeyEvent = request.IsKeyEvent,
            },
            cancellation
        );
    }

    private Result<Article> Clean(LivePostRequest request)
    {
        var now = time.Now();
        if (request.Published > now + MaxAhead)
            return new Problem("published: this time has not come yet. Send the post then, or leave the time out.");
        if (request.Pictures?.Count > MaxPictures)
            return new Problem($"pictures: give at most {MaxPictures}.")
                .WithCode("live.pictures", ("count", MaxPictures))
                .At("pictures");
        var isUntitled = string.IsNullOrWhiteSpace(request.Headline);
        return ArticleNormalizer
            .ToArticle(
                new ArticleDraft
                {
                    Headline = isUntitled ? Placeholder : request.Headline,
                    Body = request.Body ?? Placeholder,
                    Bylines = request.Bylines ?? [],
                    Pictures = [.. (request.Pictures ?? []).Where(picture => picture is not null)],
                    FirstPublished = request.Published,
                    Language = "en",
                },
                ClientDefaults.Create(site.Value, source: null),
                now
            )
            .Then<Article>(article =>
                article.Body.Length > MaxBody
                    ? new Problem(
                        $"The post has {article.Body.Length:N0} characters. Send at most {MaxBody:N0}.",
                        StatusCodes.Status413PayloadTooLarge
                    )
                        .WithCode("article.tooLong")
                        .At("body")
                    : article with
                    {
                        Headline = isUntitled ? "" : article.Headline,
                    }
            );
    }
}
