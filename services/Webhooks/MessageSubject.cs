using System.Globalization;

namespace Broadsheet.Webhooks;

/// <summary>
/// The article or post that a webhook's message is about. The message's id spells it, so a store finds related messages
/// by the beginning of their ids.
/// </summary>
/// <param name="ArticleId">Id of the article.</param>
/// <param name="PostId">Id of the post; null for the article itself.</param>
/// <param name="Version">Version of the article, or revision of the post.</param>
internal sealed record MessageSubject(string ArticleId, string? PostId, int Version)
{
    /// <summary>Beginning of the ids of the article's own messages.</summary>
    public string ArticlePrefix => $"msg_{ArticleId}_";

    /// <summary>Beginning of the ids of the messages of all its posts.</summary>
    public string PostsPrefix => $"post_{ArticleId}_";

    /// <summary>Beginning of the ids of all versions of this article or post.</summary>
    public string Prefix => PostId is null ? ArticlePrefix : $"{PostsPrefix}{PostId}_";

    public string MessageId => Prefix + Version.ToString(CultureInfo.InvariantCulture);

    /// <summary>The subject of a delivery; null for a feed.</summary>
    public static MessageSubject? Find(Delivery delivery) =>
        delivery.MessageId?.Split('_') switch
        {
            ["msg", var article, var version] => new(article, null, int.Parse(version, CultureInfo.InvariantCulture)),
            ["post", var article, var post, var revision] => new(
                article,
                post,
                int.Parse(revision, CultureInfo.InvariantCulture)
            ),
            _ => null,
        };

    /// <summary>The version in a delivery; 0 for a feed.</summary>
    public static int GetVersion(Delivery delivery) => Find(delivery)?.Version ?? 0;
}
