using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Sponsors;
using Broadsheet.Rendering.Syndication;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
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
        var note = article.Notes.LastOrDefault(one => one.Kind == ArticleNoteKind.Retraction)
            ?? article.Notes.LastOrDefault(one => one.Kind != ArticleNoteKind.Update);
        return new(article.Headline, article.Language, icon)
        {
            Standfirst = article.Standfirst,
            SponsorLabel = SponsorLabel.Find(article, strings),
            Note = note is null ? null : $"{NotesView.GetName(note.Kind, strings)}: {note.Text}",
            PictureId = picture?.MediaId,
            PicturePath = PictureView.FindAddress(picture, Rendition.WidestForPrograms, AspectRatio.Wide),
            PictureAlt = string.IsNullOrEmpty(picture?.Alt) ? picture?.Caption : picture.Alt,
        };
    }

    private static async Task<SocialBrief> RespondAsync(
        Article article,
        IReadModel model,
        PictureRules pictures,
        IOptions<SiteOptions> site,
        CancellationToken cancellation
    )
    {
        var shown = await model.FindAsync([article.Id], cancellation);
        var brief = Create(pictures.Apply(article), site.Value);
        return brief with { HasPage = shown.Any(one => one.Status == ArticleStatus.Published) };
    }
}
