using Broadsheet.Clients.Ingestion;
using Broadsheet.Content.Articles;
using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Hosting;
using Broadsheet.Site;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Urls;
using Broadsheet.Text;
using Microsoft.Extensions.Options;

namespace Broadsheet.Publication.Pages;

/// <summary>Cleans a static page like an article, and copies its pictures.</summary>
internal sealed class PageCleaner(
    PictureAttacher pictures,
    IOptions<SiteOptions> site,
    PublicationOptions options,
    TimeProvider time
)
{
    private const int MaxTitle = 300;

    // Every process has all pages in memory.
    private const int MaxBody = 500_000;

    // Nothing adds late pictures to a page, so it waits longer for them than an article does.
    private static readonly TimeSpan MaxPictureWait = TimeSpan.FromSeconds(15);

    /// <summary>The page after a request. <paramref name="changes"/> gets a sentence for each loss.</summary>
    public async Task<Result<StaticPage>> ApplyAsync(
        string key,
        StaticPage? current,
        PageRequest request,
        List<string> changes,
        CancellationToken cancellation
    )
    {
        if (PlainText.ToLine(request.Title ?? current?.Title, MaxTitle * 2) is not { Length: <= MaxTitle } title)
            return new Problem($"title: give the page's heading, of at most {MaxTitle} characters.")
                .WithCode("article.headline", ("count", MaxTitle))
                .At("title");
        var language = request.Language is { Length: > 0 } given
            ? LanguageTags.ToCanonical(given)
            : (request.Language is null ? current?.Language : null) ?? PageKeys.GetLanguage(key, site.Value);
        if (language is null)
            return new Problem("language: give a BCP 47 tag like en, en-GB or fa, or leave it out.")
                .WithCode("language")
                .At("language");
        var metadata = new ArticleDraft
        {
            MetaTitle = request.MetaTitle ?? current?.MetaTitle,
            MetaDescription = request.MetaDescription ?? current?.MetaDescription,
            CanonicalUrl = request.CanonicalUrl ?? current?.CanonicalUrl,
            Template = request.Template ?? current?.Template,
            NoIndex = request.NoIndex ?? current?.NoIndex,
        };
        if (ArticleMetadata.ListFaults(metadata).ToList() is [var (field, remedy), ..])
            return new Problem($"{field}: {remedy}");
        metadata = ArticleMetadata.Clean(metadata, changes);
        var isDraft = request.IsDraft ?? current?.IsDraft ?? false;
        var page = (
            current
            ?? new()
            {
                Title = title,
                Body = "",
                Language = language,
            }
        ) with
        {
            Title = title,
            Language = language,
            IsDraft = isDraft,
            WasPublished = !isDraft || current?.WasPublished == true,
            IsHidden = request.IsHidden ?? current?.IsHidden ?? false,
            Order = request.Order ?? current?.Order ?? 0,
            MetaTitle = metadata.MetaTitle,
            MetaDescription = metadata.MetaDescription,
            CanonicalUrl = metadata.CanonicalUrl,
            Template = metadata.Template,
            NoIndex = metadata.NoIndex,
            FormerUrls = FormerUrl.Clean(
                [.. current?.FormerUrls ?? [], .. request.FormerUrls?.OfType<string>() ?? []],
                changes
            ),
            Updated = time.Now(),
        };
        if (request is { Body: null, Standfirst: null, Pictures: null })
            return page;
        var cleaned = ReadingBudget.Run(options.ReadingBudget, () => Clean(page, request, changes));
        var whole = cleaned.Ok ? await AddCopiesAsync(cleaned.Value, changes, cancellation) : cleaned;
        return whole.Then<StaticPage>(text =>
            page with
            {
                Standfirst = text.Standfirst,
                Body = text.Body,
                Pictures = text.Pictures,
                MissingMedia = null,
            }
        );
    }

    private Result<Article> Clean(StaticPage page, PageRequest request, List<string> changes) =>
        ArticleNormalizer
            .ToArticle(
                new ArticleDraft
                {
                    Guid = "page",
                    Headline = page.Title,
                    Standfirst = request.Standfirst ?? page.Standfirst,
                    Body = UploadUrls.Resolve(request.Body ?? page.Body, site.Value),
                    Pictures = [.. (request.Pictures ?? page.Pictures).OfType<Picture>()],
                    Language = page.Language,
                    IsVerbatim = true,
                },
                // A page that only has pages below it may be empty.
                ClientDefaults.Create(site.Value, source: null) with
                {
                    Forgiving = true,
                },
                time.Now(),
                changes
            )
            .Then<Article>(text =>
                text.Body.Length > MaxBody
                    ? new Problem($"body: give at most {MaxBody:N0} characters, or split the page.", 413)
                        .WithCode("article.tooLong")
                        .At("body")
                    : text with
                    {
                        // A picture that was deleted from the text must not become the lead.
                        Pictures =
                        [
                            .. text.Pictures.Where(picture =>
                                request.Pictures is not null
                                || !BodyPictures.Contains(page.Body, picture.Address)
                                || BodyPictures.Contains(text.Body, picture.Address)
                            ),
                        ],
                    }
            );

    private async Task<Result<Article>> AddCopiesAsync(
        Article text,
        List<string> changes,
        CancellationToken cancellation
    )
    {
        if (!PictureAttacher.NeedsPictures(text))
            return text;
        var attached = await pictures.AttachPicturesAsync(text, cancellation, extraWait: MaxPictureWait);
        if (attached.ShouldRetry)
            throw new OutageException(new("The page's pictures cannot be stored now. Send it again in a minute."));
        changes.AddRange(attached.Changes);
        if (attached.PendingPictures is not null)
            changes.Add("Some pictures did not arrive in time and are not shown. Save the page again to add them.");
        return attached.Article;
    }
}
