using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Broadsheet.Social.Networks;

/// <summary>Writes records of the lexicon <c>app.bsky.feed.post</c>.</summary>
internal static class BlueskyRecord
{
    public const string Collection = "app.bsky.feed.post";

    private const string KeyAlphabet = "234567abcdefghijklmnopqrstuvwxyz";
    private const int KeyLength = 13;
    private const int ClockBits = 10;
    private const int MaxCardLength = 300;

    /// <summary>A TID (atproto.com/specs/tid): the time in microseconds, then ten random bits.</summary>
    public static string CreateKey(DateTimeOffset now)
    {
        var value = ((now.ToUnixTimeMilliseconds() * 1000) << ClockBits) + Random.Shared.Next(1000 << ClockBits);
        var key = new char[KeyLength];
        for (var index = KeyLength - 1; index >= 0; index--)
        {
            key[index] = KeyAlphabet[(int)(value % KeyAlphabet.Length)];
            value /= KeyAlphabet.Length;
        }
        return new(key);
    }

    public static JsonObject CreateWithCard(OutgoingPost post, JsonElement? thumb, DateTimeOffset now)
    {
        var external = new
        {
            uri = post.Link,
            title = PostText.Shorten(post.Brief.Headline, MaxCardLength),
            description = PostText.Shorten(post.Brief.Standfirst ?? "", MaxCardLength),
            thumb,
        };
        return Create(post, now, CreateTyped("app.bsky.embed.external", new { external }), null);
    }

    public static JsonObject CreateReply(OutgoingPost post, JsonElement original, DateTimeOffset now)
    {
        var root = new { uri = original.GetText("uri"), cid = original.GetText("cid") };
        return Create(post, now, null, new { root, parent = root });
    }

    private static JsonObject Create(OutgoingPost post, DateTimeOffset now, object? embed, object? reply) =>
        CreateTyped(
            Collection,
            new
            {
                text = post.Text,
                facets = ListLinks(post.Text),
                langs = new[] { post.Brief.Language },
                createdAt = now.UtcDateTime,
                labels = post.Warning?.Labels,
                embed,
                reply,
            }
        );

    // Positions are in bytes of UTF-8. The server accepts wrong ones, and the app then links the wrong letters.
    private static IEnumerable<object> ListLinks(string text)
    {
        var position = 0;
        foreach (var word in text.Split())
        {
            var uri = word.TrimEnd('.', ',', ';', '!', '?', '…');
            if (PostText.IsLink(uri))
            {
                var byteStart = Encoding.UTF8.GetByteCount(text[..position]);
                var index = new { byteStart, byteEnd = byteStart + Encoding.UTF8.GetByteCount(uri) };
                yield return new
                {
                    index,
                    features = new[] { CreateTyped("app.bsky.richtext.facet#link", new { uri }) },
                };
            }
            position += word.Length + 1;
        }
    }

    private static JsonObject CreateTyped(string type, object fields)
    {
        var json = JsonSerializer.SerializeToNode(fields, JsonDefaults.Options)!.AsObject();
        json["$type"] = type;
        return json;
    }
}
