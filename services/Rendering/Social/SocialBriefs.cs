using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Syndication;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Site.Pictures;
using Broadsheet.Site.Social;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Social;

/// <summary>Tells Social what a post may show of an article.</summary>
internal static class SocialBriefs
{
    public static void Map(IEndpointRouteBuilder routes) =>
        routes.MapPost(SocialBrief.Path, RespondAsync).ExcludeFromDescription();

    public static SocialBrief Create(Article whole, SiteOptions site)
    {
        var strings = FeedBodyWriter.FindStrings(site, whole);
        var icon = PublicationProfile.For(site).Icons.Large.Path;
        if (whole.Status != ArticleStatus.Published)
            return new(strings.GoneTitle, whole.Language, icon);

        var article = Paywall.Split(whole);
        var picture = article.SharePicture ?? PictureView.FindFirst(article);
        var notes = article
            .Notes.Where(note => note.Kind != ArticleNoteKind.Update)
            .Reverse()
            .OrderByDescending(note => note.Kind == ArticleNoteKind.Retraction);
        var restricted = article.Restricted?.Pictures.Select(one => one.MediaId) ?? [];
        var free = article.Pictures.Append(picture).Select(one => one?.MediaId);
        var story = new Presentation(article, strings);
        return new(story.Headline, article.Language, icon)
        {
            Standfirst = article.IsRetracted() ? null : article.Standfirst,
            SponsorLabel = story.Sponsorship,
            Notes = [.. notes.Select(note => $"{NotesView.GetName(note.Kind, strings)}: {note.Text}")],
            RestrictedPictureIds = [.. restricted.Except(free).OfType<string>()],
            PictureId = picture?.MediaId,
            PicturePath = PictureView.FindAddress(picture, Rendition.WidestForPrograms, AspectRatio.Wide),
            PictureAlt = string.IsNullOrEmpty(picture?.Alt) ? picture?.Caption : picture.Alt,
        };
    }

    private static async Task<SocialBrief> RespondAsync(
        Article article,
        IReadModel model,
        PictureRules pictures,
        MirrorAddresses mirrors,
        IOptions<SiteOptions> site,
        CancellationToken cancellation
    )
    {
        var shown = await model.FindAsync([article.Id], cancellation);
        var brief = Create(pictures.Apply(article), site.Value);
        return brief with
        {
            Mirrors = mirrors.Addresses,
            HasPage = shown.Any(one => one.Status == ArticleStatus.Published),
        };
    }
}
