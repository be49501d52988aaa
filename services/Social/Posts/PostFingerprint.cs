using Broadsheet.Social.Accounts;

namespace Broadsheet.Social.Posts;

/// <summary>Hashes of what a post shows, so that its record keeps no word of the article.</summary>
/// <param name="Content">The words and the picture. A new domain is no change, so the link is left out.</param>
/// <param name="Text">The editor's text.</param>
/// <param name="Notes">Each correction.</param>
internal sealed record PostFingerprint(string Content, string Text, IReadOnlyList<string> Notes) : ExtensibleRecord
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
            SocialAccount.Hash(text),
            [.. brief.Notes.Select(note => SocialAccount.Hash(note))]
        );

    public string JoinNewNotes(SocialBrief brief) =>
        string.Join('\n', brief.Notes.Where(note => !Notes.Contains(SocialAccount.Hash(note))));
}
