using Broadsheet.Social.Accounts;

namespace Broadsheet.Social.Posts;

/// <summary>Hashes of what a post shows, so that its record keeps no word of the article.</summary>
/// <param name="Content">The words and the picture. A new domain is no change, so the link is left out.</param>
/// <param name="Note">The correction; null without one.</param>
internal sealed record PostFingerprint(string Content, string? Note) : ExtensibleRecord
{
    public static PostFingerprint Create(SocialBrief brief, string? text) =>
        new(
            SocialAccount.Hash(
                brief.Headline,
                brief.Standfirst,
                brief.SponsorLabel,
                brief.PictureId,
                brief.PictureAlt,
                text
            ),
            brief.Note is null ? null : SocialAccount.Hash(brief.Note)
        );
}
