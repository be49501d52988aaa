namespace Broadsheet.Social.Networks;

/// <summary>A post that is ready to be sent.</summary>
/// <param name="Text">The whole text, which ends with the link.</param>
/// <param name="Link">The article's URL.</param>
/// <param name="Brief">The article's words, for a link card.</param>
/// <param name="Picture">The article's picture.</param>
/// <param name="Icon">The site's icon, where a network needs a picture and the article has none.</param>
internal sealed record OutgoingPost(
    string Text,
    string Link,
    SocialBrief Brief,
    PostPicture? Picture,
    PostPicture? Icon
)
{
    public RemotePost? ReplyTo { get; init; }

    /// <summary>The warning of the post that it edits or replaces.</summary>
    public ContentWarning? Warning { get; init; }
}
