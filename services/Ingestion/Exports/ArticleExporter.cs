using Broadsheet.Clients.Comments;
using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;
using Broadsheet.Site;
using Broadsheet.Site.Pictures;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;

namespace Broadsheet.Ingestion.Exports;

/// <summary>Turns articles into posts. Only one that every reader gets becomes a public post.</summary>
internal sealed class ArticleExporter(SiteOptions site, PictureRules rules, ExportMedia media, ExportOutput output)
{
    private readonly Taxonomy taxonomy = site.GetTaxonomy();
    private readonly ExportTerms terms = new(site.GetTaxonomy(), output.Ids);
    private readonly HashSet<int> shownTerms = [];

    public async Task AddAsync(ExportedArticle exported, ExportedThread thread, CancellationToken cancellation)
    {
        if (!output.Ids.Add(exported.Id))
        {
            await NoteChangeAsync(exported);
            return;
        }
        if (exported.Article is null)
        {
            var reason =
                exported.State == ArticleStates.Killed ? "was killed" : "was withdrawn by its source, or expired";
            await output.NoteAsync($"/articles/{exported.Id}", $"left out, because it {reason}.");
            output.Status = output.Status with { LeftOut = output.Status.LeftOut + 1 };
            return;
        }

        var links = site.GetAddresses().Links;
        var article = rules.Apply(taxonomy.RemoveHiddenTopics(taxonomy.Refile(links.Update(exported.Article))));
        exported = exported with { Posts = [.. exported.Posts.Select(links.Update)] };
        var post = Describe(article, exported) with { Thread = thread };
        var withheld = WithholdTerms(post);
        await WriteAsync(post with { Terms = [.. post.Terms.Except(withheld)] }, article, exported.Posts, cancellation);
        output.Redirects.Paths.AddPost(post.Id, post.Slug, article.FormerUrls ?? []);
        if (exported.State != ArticleStates.Embargoed)
            await AddOldUrlsAsync(post, article, exported);
        if (post.Status != ExportItem.Draft)
            await AddTermUrlsAsync(article);
        var subtitles = await media.CopySubtitlesAsync(article, cancellation);
        foreach (var note in ListNotes(article, exported, withheld, subtitles))
            await output.NoteAsync(post.Label, note);
        var status = output.Status with { Comments = output.Status.Comments + thread.Comments.Count };
        output.Status = post.IsPublic
            ? status with
            {
                Published = status.Published + 1,
            }
            : status with
            {
                Unpublished = status.Unpublished + 1,
            };
    }

    /// <summary>Adds a text that has never been public, as a draft.</summary>
    public async Task AddAsync(WaitingText waiting, CancellationToken cancellation)
    {
        if (waiting.Article is not { } text)
        {
            await output.NoteAsync($"“{waiting.Headline}”", waiting.Note!);
            output.Status = output.Status with { LeftOut = output.Status.LeftOut + 1 };
            return;
        }
        // An update in review stands beside the post of its article.
        var id = output.Ids.Contains(text.Id) ? "update " + text.Id : text.Id;
        output.Ids.Add(id);
        var article = ArticleAddress.Assign(rules.Apply(taxonomy.RemoveHiddenTopics(taxonomy.Refile(text))), site);
        var described = Describe(article, new(article.Id, ArticleStates.Review));
        var post = described with
        {
            Id = output.Ids.GetId(id),
            PermanentLink = site.AddressOf($"/?p={output.Ids.GetId(id)}"),
            Fields = [.. described.Fields.Where(field => field.Key != Archive.FormerUrlField)],
        };
        var withheld = WithholdTerms(post);
        await WriteAsync(post with { Terms = [.. post.Terms.Except(withheld)] }, article, [], cancellation);
        string?[] notes = [waiting.Note, article.Embargo is { } end ? $"it must not appear before {end:u}." : null];
        foreach (
            var note in notes.OfType<string>().Concat(ListNotes(article, new(id, ArticleStates.Review), withheld, []))
        )
            await output.NoteAsync(post.Label, note);
        output.Status = output.Status with { Unpublished = output.Status.Unpublished + 1 };
    }

    /// <summary>The slug in an article's URL. Making it anew could give another, because the rules change.</summary>
    public static string GetSlug(Article article)
    {
        var segment = Uri.UnescapeDataString(article.Path!.Split('/')[^1]);
        return article.Slug ?? segment.Replace("-" + article.Id, "", StringComparison.Ordinal);
    }

    // WordPress would publish a scheduled post by itself, and no source could stop it there.
    private static string ChooseStatus(Article article, string state)
    {
        if (state != ArticleStates.Published)
            return ExportItem.Draft;
        return article.RestrictedTo is [_, ..] ? ExportItem.Private : ExportItem.Public;
    }

    private static IEnumerable<string> ListOtherPaths(Article article, ExportedArticle exported) =>
        [
            .. article.AlsoAs.Prepend(article.Id).Select(id => "/articles/" + id),
            .. article.FormerUrls ?? [],
            .. exported.EarlierPaths,
        ];

    private static IEnumerable<string> ListNotes(
        Article article,
        ExportedArticle exported,
        List<ExportTerm> withheld,
        List<string> subtitles
    )
    {
        if (exported.State == ArticleStates.Embargoed)
            yield return $"a draft, because it must not appear before {article.Embargo:u}.";
        if (exported.State == ArticleStates.Withdrawn)
            yield return "a draft, because it is unpublished.";
        if (article.RestrictedTo is [_, ..] levels)
            yield return $"not public, because it is restricted to {string.Join(", ", levels)}.";
        if (new[] { article.Expires, article.UnpublishAt }.Min() is { } end)
            yield return $"it must leave the site at {end:u}. WordPress will not do that by itself.";
        if (exported.HasPlans)
            yield return "its scheduled changes do not move.";
        if (withheld.Count > 0)
            yield return $"add these names when you publish it: {string.Join(", ", withheld.Select(one => one.Name))}.";
        if (subtitles.Count > 0)
            yield return $"add its subtitles by hand: {string.Join(", ", subtitles)}.";
    }

    private static (TermKind Kind, IReadOnlyList<string> Names)[] ListTerms(Article article) =>
        [
            (TermKind.Section, article.Section),
            .. article.Topics.Select(topic => (TermKind.Topic, (IReadOnlyList<string>)[topic])),
            .. article.Bylines.Select(byline => (TermKind.Author, (IReadOnlyList<string>)[byline.Name])),
        ];

    // WordPress shows every term and author, so a draft gets only those that readers have seen on another post.
    private List<ExportTerm> WithholdTerms(ExportItem post)
    {
        if (post.Status == ExportItem.Draft)
            return [.. post.Terms.Where(term => !shownTerms.Contains(term.Id))];
        shownTerms.UnionWith(post.Terms.Select(term => term.Id));
        return [];
    }

    private Task NoteChangeAsync(ExportedArticle exported)
    {
        var subject = $"/articles/{exported.Id} (post {output.Ids.GetId(exported.Id)})";
        const string Changed = "it changed during the export, which has its earlier state.";
        if (exported.Article is { } now && ChooseStatus(now, exported.State) == ExportItem.Public)
            return output.NoteAsync(subject, Changed);
        if (output.Ids.Add("overtaken " + exported.Id))
            output.Status = output.Status with { Overtaken = output.Status.Overtaken + 1 };
        return output.NoteAsync(subject, $"{Changed} **It is not public now. Check it, or export again.**");
    }

    private ExportItem Describe(Article article, ExportedArticle exported)
    {
        var status = ChooseStatus(article, exported.State);
        var date = exported.State == ArticleStates.Embargoed ? article.Embargo : null;
        return new(output.Ids.GetId(article.Id), "post", status, article.Headline, date ?? article.FirstPublished)
        {
            Link = site.AddressOf(article.Path!),
            PermanentLink = site.AddressOf("/articles/" + article.Id),
            Slug = GetSlug(article),
            Excerpt = article.Standfirst,
            Updated = article.Updated,
            Terms = [.. ListTerms(article).Select(term => terms.Describe(term.Kind, term.Names))],
            Fields =
            [
                .. ExportFields.ForSearch(
                    article.MetaTitle,
                    article.MetaDescription,
                    article.CanonicalUrl,
                    article.NoIndex
                ),
                (ExportFields.Language, article.Language),
                (ExportFields.TranslationGroup, article.Story),
                ("restricted_to", article.RestrictedTo is [_, ..] levels ? string.Join(' ', levels) : null),
                .. ListOtherPaths(article, exported).Select(path => (Archive.FormerUrlField, (string?)path)),
            ],
        };
    }

    private async Task WriteAsync(
        ExportItem post,
        Article article,
        IReadOnlyList<LivePost> livePosts,
        CancellationToken cancellation
    )
    {
        var pictures = article.Pictures.Concat(livePosts.SelectMany(one => one.Pictures)).ToList();
        var ids = ArticlePictures
            .ListMediaIds(article with { SharePicture = null })
            .Concat(pictures.Select(picture => picture.MediaId).OfType<string>())
            .Concat(livePosts.SelectMany(one => LinkedDocument.ListIds(one.Body)));
        var urlsById = await media.CopyAsync(ids, post.Label, cancellation);
        await media.AddPostersAsync(article.Videos, urlsById, post.Label, cancellation);
        var body = new ExportBody(site, article.Language, urlsById, post.IsPublic);
        var lead = body.FindUrl(body.FindLead(article.Body, article.Pictures));
        var whole = post with { Content = body.WriteArticle(article, livePosts) };
        var group = new ExportAttachments(output.Ids).AddTo(whole, urlsById.Values, body.MapUrls(pictures), lead);
        await output.AddAsync(group, cancellation);
    }

    private async Task AddOldUrlsAsync(ExportItem post, Article article, ExportedArticle exported)
    {
        // WordPress keeps a post's number, and leads this link to its permalink whatever the pattern.
        foreach (var path in ListOtherPaths(article, exported).Prepend(article.Path!))
            await output.Redirects.AddAsync(path, $"/?p={post.Id}");
    }

    private async Task AddTermUrlsAsync(Article article)
    {
        foreach (var (kind, names) in ListTerms(article))
        foreach (var depth in Enumerable.Range(1, names.Count))
        {
            var outer = names.Take(depth).ToList();
            var path = TermAddress.GetPath(site, kind, outer, ArticleAddress.GetEdition(article));
            if (!output.Ids.Add(path))
                continue;
            var target = terms.Describe(kind, outer).GetPath();
            await output.Redirects.AddMoveAsync(path, target);
            await output.Redirects.AddMoveAsync(path + "/feed.xml", target + "feed/");
        }
    }
}
