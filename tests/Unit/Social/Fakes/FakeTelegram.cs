using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Tests.Unit.Social.Fakes;

/// <summary>One channel, after core.telegram.org/bots/api. The errors have the words of the real server.</summary>
public sealed class FakeTelegram(Func<DateTimeOffset> clock) : FakeNetwork("Telegram", clock)
{
    private static readonly object Chat = new
    {
        id = -1001234567890,
        type = "channel",
        title = "Paper",
        username = "paper",
    };

    public bool MayPost { get; set; } = true;

    protected override bool ChangesPost(Received request) =>
        !request.Path.Contains("/get") && !request.Path.Contains("Markup");

    protected override Reply Limit(IHeaderDictionary headers, TimeSpan pause) =>
        new(
            429,
            new
            {
                ok = false,
                description = "Too Many Requests",
                parameters = new { retry_after = pause.TotalSeconds },
            }
        );

    protected override Reply Answer(Received request)
    {
        // Proxies often repeat the URL, and so the token.
        if (request.Path.Split('/')[1] != "bot" + AcceptedToken)
            return new(401, new { ok = false, description = "Unauthorized: " + request.Path });
        if (request["chat_id"] is not ("@paper" or "-1001234567890"))
            return Reject("chat not found");
        var known = Posts.GetValueOrDefault(request["message_id"] ?? "");
        return request.Path.Split('/')[2] switch
        {
            "getChat" => Accept(Chat),
            "getChatMember" => Accept(new { status = "administrator", can_post_messages = MayPost }),
            "sendMessage" => Save(new(CreateId(), Now, request["text"]!)),
            "sendPhoto" when RejectsPictures => Reject("PHOTO_INVALID_DIMENSIONS"),
            "sendPhoto" => Save(new(CreateId(), Now, request["caption"]!) { Picture = request.File }),
            "deleteMessage" when known is null => Reject("message to delete not found"),
            "deleteMessage" when Now - known.Created > TimeSpan.FromHours(48) => Reject("message can't be deleted"),
            "deleteMessage" => Accept(Posts.TryRemove(known.Id, out _)),
            _ when known is null => Reject("message to edit not found"),
            "editMessageReplyMarkup" when known.Picture is null => Accept(new { text = known.Text }),
            "editMessageReplyMarkup" => Accept(new { caption = known.Text, has_media_spoiler = known.IsCovered }),
            "editMessageText" when known.Picture is not null => Reject("there is no text in the message to edit"),
            "editMessageText" when known.Text == request["text"] => Reject("message is not modified"),
            "editMessageText" => Save(known with { Text = request["text"]! }),
            "editMessageCaption" when known.Picture is null => Reject("there is no caption in the message to edit"),
            "editMessageCaption" when known.Text == request["caption"] => Reject("message is not modified"),
            "editMessageCaption" => Save(known with { Text = request["caption"]! }),
            "editMessageMedia" => Save(
                known with
                {
                    Text = (string)JsonNode.Parse(request["media"]!)!["caption"]!,
                    Picture = request.File,
                    IsCovered = (bool?)JsonNode.Parse(request["media"]!)!["has_spoiler"] == true,
                }
            ),
            _ => new(404, new { ok = false, description = "Not Found" }),
        };
    }

    private static Reply Accept(object result) => new(200, new { ok = true, result });

    private static Reply Reject(string reason) => new(400, new { ok = false, description = "Bad Request: " + reason });

    private Reply Save(FakePost post)
    {
        if (post.Text.EnumerateRunes().Count() > (post.Picture is null ? 4096 : 1024))
            return Reject("message caption is too long");
        Posts[post.Id] = post;
        return Accept(
            new
            {
                message_id = JsonNode.Parse(post.Id),
                chat = Chat,
                has_media_spoiler = post.IsCovered,
            }
        );
    }
}
