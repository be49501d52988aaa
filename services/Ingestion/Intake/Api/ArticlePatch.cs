using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Content.Articles;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Hosting.Backup;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Ingestion.Sources.Agencies;
using Broadsheet.Site;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>Turns a JSON merge patch (RFC 7396) or a whole article into an edit of single fields.</summary>
internal static class ArticlePatch
{
    // For each member, copies its cleaned value into the changed article. All other members stay the same.
    private static readonly Dictionary<string, Func<Article, Article, Article>> Members = new()
    {
        ["headline"] = (current, patched) => current with { Headline = patched.Headline },
        ["slug"] = (current, patched) => current with { Slug = patched.Slug },
        ["formerUrls"] = (current, patched) => current with { FormerUrls = patched.FormerUrls },
        ["standfirst"] = (current, patched) => current with { Standfirst = patched.Standfirst },
        ["section"] = (current, patched) => current with { Section = patched.Section },
        ["language"] = (current, patched) => current with { Language = patched.Language },
        ["bylines"] = (current, patched) => current with { Bylines = patched.Bylines },
        ["dateline"] = (current, patched) => current with { Dateline = patched.Dateline },
        ["body"] = (current, patched) => current with { Body = patched.Body },
        ["pictures"] = (current, patched) => current with { Pictures = patched.Pictures },
        ["videos"] = (current, patched) => current with { Videos = patched.Videos },
        ["audio"] = (current, patched) => current with { Audio = patched.Audio },
        ["topics"] = (current, patched) => current with { Topics = patched.Topics },
        ["story"] = (current, patched) => current with { Story = patched.Story },
        ["firstPublished"] = (current, patched) => current with { FirstPublished = patched.FirstPublished },
        ["embargo"] = (current, patched) => current with { Embargo = patched.Embargo },
        ["urgency"] = (current, patched) => current with { Urgency = patched.Urgency },
        ["kind"] = (current, patched) => current with { Kind = patched.Kind },
        ["liveEnded"] = (current, patched) => current with { LiveEnded = patched.LiveEnded },
        ["keyPoints"] = (current, patched) => current with { KeyPoints = patched.KeyPoints },
        ["metaTitle"] = (current, patched) => current with { MetaTitle = patched.MetaTitle },
        ["metaDescription"] = (current, patched) => current with { MetaDescription = patched.MetaDescription },
        ["sharePicture"] = (current, patched) => current with { SharePicture = patched.SharePicture },
        ["canonicalUrl"] = (current, patched) => current with { CanonicalUrl = patched.CanonicalUrl },
        ["noIndex"] = (current, patched) => current with { NoIndex = patched.NoIndex },
        ["restrictedTo"] = (current, patched) => current with { RestrictedTo = patched.RestrictedTo ?? [] },
        ["sponsoredBy"] = (current, patched) => current with { SponsoredBy = patched.SponsoredBy },
        ["template"] = (current, patched) => current with { Template = patched.Template },
        ["unpublishAt"] = (current, patched) => current with { UnpublishAt = patched.UnpublishAt },
        ["translationOf"] = (current, patched) => current with { TranslationOf = patched.TranslationOf },
        ["relatedIds"] = (current, patched) => current with { RelatedIds = patched.RelatedIds },
        ["alert"] = (current, patched) => current with { Alert = patched.Alert },
        ["status"] = (current, patched) => current with { Status = patched.Status },
        ["source"] = (current, patched) => current with { Source = patched.Source with { Id = current.Source.Id } },
        ["notes"] = (current, patched) => current with { Notes = patched.Notes },
    };

    /// <summary>The edit that a patch makes, or what is wrong with the patch.</summary>
    public static Result<ArticleEdit> Apply(
        Article current,
        JsonObject patch,
        SiteOptions site,
        DateTimeOffset now,
        List<string>? changes = null
    )
    {
        // GET gives the time of the last change, which Storage sets.
        var named = patch.Select(member => member.Key).Where(name => name != "updated").ToList();
        if (named.Find(name => !Members.ContainsKey(name)) is { } unknown)
            return RequestFields.DescribeUnknown("", unknown, Members.Keys, "field to change");
        var before = ToJson(ArticleDocument.FromArticle(current));
        var document = before.DeepClone().AsObject();
        Merge(document, patch);
        return ArticleRequest
            .Parse(JsonSerializer.SerializeToUtf8Bytes(document, JsonDefaults.Options), site.TimeZone)
            .Then(sent =>
                CreateEdit(
                    current,
                    sent with
                    {
                        Updated = current.Updated,
                    },
                    // A value that is sent back as it was read is not cleaned again.
                    named.FindAll(name => !JsonNode.DeepEquals(before[name], document[name])),
                    ArticleNotes.Replace(current, sent.Notes, now),
                    site,
                    now,
                    changes,
                    isPatch: true
                )
            )
            .Then<ArticleEdit>(edit => edit with { Fields = named });
    }

    /// <summary>
    /// The edit that a whole article makes: of the fields that differ from what <c>GET</c> gives. The others are not
    /// cleaned again, so sending an article back changes nothing. Its notes are added to those that are there.
    /// </summary>
    public static Result<ArticleEdit> Replace(
        Article current,
        ArticleRequest sent,
        SiteOptions site,
        DateTimeOffset now,
        List<string>? changes = null
    )
    {
        if (sent.Kind == ArticleKind.Live && ImpliedRestriction.Find(sent) is { } implied)
            return new Problem(
                $"{implied.Field}: a live blog cannot be restricted, so nothing was changed. "
                    + "Leave this field out to show the text to everybody."
            );
        sent = sent with { RestrictedTo = ChooseRestriction(current, sent, changes) };
        // A coming date is an embargo, as in POST. An article that was read and sent back only repeats the date that
        // its embargo gave it.
        var isDateAsRead = (sent.FirstPublished, sent.Updated) == (current.FirstPublished, current.Updated);
        if (sent.Embargo is null && !isDateAsRead && ArticleNormalizer.IsComing(sent.FirstPublished, now))
            sent = sent with { Embargo = sent.FirstPublished, FirstPublished = null };
        var omitsEmbargo = sent is { Embargo: null, LiftsEmbargo: false };
        sent = sent with
        {
            Embargo = omitsEmbargo ? current.Embargo : sent.Embargo,
            FirstPublished = sent.FirstPublished ?? current.FirstPublished,
            FormerUrls = sent.FormerUrls ?? current.FormerUrls,
            TranslationOf = sent.TranslationOf ?? current.TranslationOf,
            Alert = sent.Alert ?? current.Alert,
        };
        var (before, after) = (ToJson(ArticleDocument.FromArticle(current)), ToJson(sent));
        var fields = Members.Keys.Where(name => !JsonNode.DeepEquals(before[name], after[name])).ToList();
        return CreateEdit(current, sent, fields, ArticleNotes.Add(current, sent.Notes, now), site, now, changes)
            .Then<ArticleEdit>(edit => edit with { IsWhole = true, OmitsEmbargo = omitsEmbargo ? true : null });
    }

    private static IReadOnlyList<string>? ChooseRestriction(Article current, ArticleRequest sent, List<string>? changes)
    {
        if (ImpliedRestriction.Find(sent) is not { } implied)
            return sent.RestrictedTo ?? current.RestrictedTo;
        // The field cannot name tiers, so it must not open the article to more of them.
        if (current.RestrictedTo?.Contains(AccessLevels.Members) == false)
            return current.RestrictedTo;
        changes?.Add(implied.Change);
        return [implied.Level];
    }

    private static Result<ArticleEdit> CreateEdit(
        Article current,
        ArticleRequest sent,
        List<string> fields,
        IReadOnlyList<ArticleNote> notes,
        SiteOptions site,
        DateTimeOffset now,
        List<string>? changes,
        bool isPatch = false
    )
    {
        // Nothing that is stored may stand in the way of a takedown.
        if (fields is ["status"] && sent.Status == ArticleStatus.Withdrawn)
            return new ArticleEdit
            {
                Version = current.Version,
                Fields = fields,
                Article = current with { Status = ArticleStatus.Withdrawn },
            };
        if (isPatch && fields.Contains("unpublishAt") && sent.UnpublishAt <= now)
            return new Problem("unpublishAt: this time has passed. Give a later one, or set status to Withdrawn.")
                .WithCode("article.expiryPassed")
                .At("unpublishAt");
        var isRedated = fields.Contains("firstPublished");
        if (isRedated && ArticleNormalizer.IsComing(sent.FirstPublished, now) && sent.FirstPublished != sent.Embargo)
            return new Problem("firstPublished: this time has not come yet. To schedule the article, set embargo.")
                .WithCode("article.date")
                .At("firstPublished");
        var draft = sent.ToDraft() with
        {
            FirstPublished = isRedated ? sent.FirstPublished : null,
            // The stored time is not the client's to correct, although a wrong clock may have put it far ahead.
            Updated = sent.Updated == current.Updated ? null : sent.Updated,
            // "und" means that the language was not recognised. Clients cannot set it.
            Language = fields.Contains("language") ? sent.Language : null,
            // A withdrawn article must be whole too, because it may be published again.
            Status = ArticleStatus.Published,
            Body = fields.Contains("body") ? UploadUrls.Resolve(sent.Body, site) : null,
        };
        var storedBody = fields.Contains("body") ? null : KeepBody(current, needsText: fields.Contains("language"));
        return ArticleNormalizer
            .ToArticle(draft, ClientDefaults.Create(site, draft.SourceName), now, changes, storedBody)
            .Then<ArticleEdit>(cleaned => new ArticleEdit
            {
                Version = current.Version,
                Fields = fields,
                Article = fields.Aggregate(current, (article, name) =>
                    Members[name](article, cleaned with { Status = sent.Status, Notes = notes })
                ),
            });
    }

    // The stored body is the site's own output, so the limits on input do not apply to it.
    private static CleanBody KeepBody(Article current, bool needsText)
    {
        // A flash from a feed has only a headline, which must not stop edits of other fields.
        var html = current.Body.Length == 0 ? "-" : current.Body;
        if (!needsText)
            return new(html, null);
        return new(html, HtmlCleaner.ExtractText(HtmlCleaner.ParseCleaned(html).Body!, separatesBlocks: true));
    }

    private static JsonObject ToJson(ArticleRequest article) =>
        JsonSerializer.SerializeToNode(article, JsonDefaults.Options)!.AsObject();

    // RFC 7396, section 2.
    private static void Merge(JsonObject target, JsonObject patch)
    {
        foreach (var (name, value) in patch)
            if (value is null)
                target.Remove(name);
            else if (value is JsonObject changes)
            {
                if (target[name] is not JsonObject inner)
                    target[name] = inner = [];
                Merge(inner, changes);
            }
            else
                target[name] = value.DeepClone();
    }
}
