using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Legal;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Sponsors;
using Broadsheet.Rendering.Syndication;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Site.Legal;
using Broadsheet.Site.Newsletters;
using Broadsheet.Site.Sponsors;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Newsletters;

/// <summary>Decides what a mail or a notification says.</summary>
internal sealed class MessageRenderer(
    IReadModel model,
    SponsorCatalog sponsors,
    SiteRecords records,
    IOptions<SiteOptions> site,
    IOptions<SyndicationOptions> syndication
)
{
    // Gmail cuts a message at 102 KB. Base64 adds a third to both parts.
    private const int MaxBytes = 70_000;
    private const int SummaryLength = 240;

    /// <summary>The message; null if none of its stories may be sent.</summary>
    public async Task<RenderedMessage?> RenderAsync(
        MessageOrder order,
        Edition edition,
        CancellationToken cancellation,
        IReadOnlyList<string>? mirrors = null
    )
    {
        var view = new MailView(site.Value, edition, order, LegalPages.Resolve(records, edition.Language))
        {
            Mirrors = mirrors ?? [],
        };
        if (order.Kind == MessageKind.Confirmation)
            return view.Complete(
                new($"{edition.Name}{edition.Strings.Colon} {edition.Strings.Confirm}", "", "", []),
                view.AskToConfirm()
            );
        if (order is { Kind: MessageKind.Code, Content: { } code })
            return view.Complete(code, view.ShowCode(code));
        if (order is { Kind: MessageKind.Cancellation, Cancellation: { } cancelled })
            return view.Complete(
                new($"{edition.Name}{edition.Strings.Colon} {edition.Strings.Texts["cancelSubject"]}", "", "", []),
                new CancellationView(site.Value, edition.Strings).RenderReceipt(cancelled)
            );
        if (order.Kind == MessageKind.Digest)
            return CreateDigest(
                view,
                (await FindAsync(order.ArticleIds, cancellation)).FindAll(Retractions.MayBePromoted)
            );
        var article = order.Draft ?? await model.FindAsync(order.ArticleIds[0], cancellation);
        if (article is null || article.Version < order.MinVersion)
            return null;
        if (order.Kind == MessageKind.Correction)
            return CreateCorrection(view, edition.Strings, article, order);
        if (article.Status != ArticleStatus.Published)
            return null;
        // A person orders a mail, but the site decides on a notification by itself.
        if (order.Token is null && (!article.MayBePromoted() || article.Alert?.IsWithheld is true))
            return null;
        var brief = order.Token is null ? DescribeAlert(article) : Describe(article);
        if (AccessLevels.Admit(article.RestrictedTo ?? [], order.Levels))
            article = Paywall.Join(article);
        var whole = order.Token is null ? null : await CreateLetterAsync(view, brief, article, cancellation);
        return whole is not null && Fits(whole)
            ? whole
            : view.Complete(brief, view.Open(article, brief.Summary), sponsors.Choose(SponsorSlot.Mail, article));
    }

    /// <summary>Those of some articles that readers get, in their order.</summary>
    public async Task<List<Article>> FindPublicAsync(IEnumerable<string> ids, CancellationToken cancellation) =>
        (await FindAsync(ids, cancellation)).FindAll(found => found.Status == ArticleStatus.Published);

    private async Task<List<Article>> FindAsync(IEnumerable<string> ids, CancellationToken cancellation) =>
        ids.Distinct().ToList() is [_, ..] wanted ? [.. await model.FindAsync(wanted, cancellation)] : [];

    private static bool Fits(RenderedMessage message) =>
        Encoding.UTF8.GetByteCount(message.Html) + Encoding.UTF8.GetByteCount(message.Text) <= MaxBytes;

    private RenderedMessage Describe(Article article) =>
        new(
            Presentation.Create(article, site.Value).LabelledHeadline,
            BodyView.Truncate(Presentation.Create(article, site.Value).Summary, SummaryLength),
            site.Value.AddressOf(article.Path!),
            [article.Id]
        )
        {
            RestrictedTo = article.RestrictedTo,
        };

    // An editor's words cannot drop a sponsor's label.
    private RenderedMessage DescribeAlert(Article article)
    {
        var usual = Describe(article);
        if (article.Alert is not { } alert)
            return usual;
        var reworded = article with { Headline = alert.Title ?? article.Headline };
        return usual with { Subject = Describe(reworded).Subject, Summary = alert.Text ?? usual.Summary };
    }

    private RenderedMessage? CreateDigest(MailView view, List<Article> stories)
    {
        for (var count = Math.Min(stories.Count, MessageOrder.MaxStories); count > 0; count--)
        {
            var shown = stories[..count];
            var digest = view.Complete(
                Describe(shown[0]) with
                {
                    ArticleIds = [.. shown.Select(story => story.Id)],
                },
                SafeHtml.Join(shown.Select((story, at) => view.RenderCard(story, isLead: at == 0))),
                sponsors.Choose(SponsorSlot.Mail, section: null, shown[0].Id)
            );
            if (count == 1 || Fits(digest))
                return digest;
        }
        return null;
    }

    // The message about a withdrawn article has none of its words, and its URL has no slug.
    private RenderedMessage? CreateCorrection(MailView view, UiStrings strings, Article article, MessageOrder order)
    {
        var isGone = article.Status != ArticleStatus.Published;
        var note = article.Notes.Where(note => IsOrdered(CorrectionKey.ForNote(note))).MaxBy(note => note.Time)
            ?? article.Notes.FirstOrDefault(note => note.Time == order.NoteTime);
        if (isGone ? !IsOrdered(CorrectionKey.Withdrawn) : note is null)
            return null;
        RenderedMessage message = isGone
            ? new(
                strings.GoneTitle,
                article.Kill?.Note ?? strings.GoneText,
                site.Value.AddressOf("/articles/" + article.Id),
                []
            )
            : Describe(article) with
            {
                Subject = new Presentation(article, strings).GetNoteTitle(note!),
                Summary = JoinNotes(article, note!, order.NotesSince, strings),
            };
        return view.Complete(message, view.Correct(message));

        bool IsOrdered(string key) =>
            order.Fingerprint is null || order.Fingerprint == CorrectionKey.GetFingerprint(key, order.Token is null);
    }

    // The ordered note may build on earlier corrections that nobody has sent to this reader.
    private static string JoinNotes(Article article, ArticleNote ordered, DateTimeOffset? since, UiStrings strings)
    {
        var lacking = article
            .Notes.TakeWhile(note => note != ordered)
            .Where(note => note.Time > since && note.Kind != ArticleNoteKind.Update)
            .Reverse()
            .Select(Label);
        // The title names the ordered note's kind, except that a retraction outranks it.
        var isNamed = !article.IsRetracted() || ordered.Kind == ArticleNoteKind.Retraction;
        return string.Join('\n', lacking.Prepend(isNamed ? ordered.Text : Label(ordered)));

        string Label(ArticleNote note) => $"{NotesView.GetName(note.Kind, strings)}{strings.Colon} {note.Text}";
    }

    // Rights that allow feeds only a summary allow a mail no more. A live blog would be outdated when it is read.
    private async Task<RenderedMessage?> CreateLetterAsync(
        MailView view,
        RenderedMessage brief,
        Article article,
        CancellationToken cancellation
    )
    {
        if (article.Kind == ArticleKind.Live || syndication.Value.IsSummaryOnly(article.Source.Name))
            return null;
        var links = new StoryLinks(FeedBodyWriter.WriteText(site.Value, article), site.Value);
        var (body, cards) = links.Resolve(await FindAsync(links.ListIds(), cancellation), story =>
            view.RenderCard(story, isLead: false)
        );
        return view.Complete(
            brief with
            {
                ArticleIds = [.. cards.Prepend(article.Id).Distinct()],
            },
            view.Open(article, article.Standfirst, body),
            sponsors.Choose(SponsorSlot.Mail, article)
        );
    }
}
