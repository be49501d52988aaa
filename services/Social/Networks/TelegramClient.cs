using System.Text.Json;

namespace Broadsheet.Social.Networks;

/// <summary>
/// A channel, through the Bot API (core.telegram.org/bots/api). Texts have no parse mode, so they stay text.
/// </summary>
internal sealed class TelegramClient(NetworkLogin login, NetworkTransport transport) : NetworkClient(login)
{
    private const int MaxCaptionLength = 1_024;
    private const string ChannelIdPrefix = "-100";

    // Telegram's own card would keep a headline that has been corrected.
    private const string NoCard = """{"is_disabled":true}""";

    /// <summary>Turns a channel's link or name into the form that the API takes.</summary>
    public static string ParseChannel(string typed) =>
        long.TryParse(typed, out _) ? typed : "@" + typed.TrimEnd('/').Split('/', '@')[^1];

    /// <summary>The post that a copied link names; null unless it is in this channel.</summary>
    public static RemotePost? ParseLink(string? link, RemoteProfile channel)
    {
        var url = link?.Trim().Split('?')[0] ?? "";
        var isOwn = url.StartsWith(channel.Url + "/", StringComparison.OrdinalIgnoreCase);
        return isOwn && uint.TryParse(url[(channel.Url.Length + 1)..], out var id)
            ? new($"{id}", $"{channel.Url}/{id}")
            : null;
    }

    public override async Task<RemoteProfile> VerifyAsync(CancellationToken cancellation)
    {
        var chat = await CallAsync("getChat", [], null, cancellation);
        var member = await CallAsync(
            "getChatMember",
            new() { ["user_id"] = Login.Token.Split(':')[0] },
            null,
            cancellation
        );
        if (member.FindField("can_post_messages").ValueKind != JsonValueKind.True)
            throw new NetworkException(
                NetworkFault.Rejected,
                "Make the bot an administrator of the channel, with the right to post."
            )
            {
                Status = StatusCodes.Status403Forbidden,
            };
        var name = chat.FindText("username") is { } handle ? "@" + handle : chat.GetText("title");
        return new(chat.GetText("id"), name, GetUrl(chat), MaxCaptionLength);
    }

    public override async Task<RemotePost> CreateAsync(OutgoingPost post, string key, CancellationToken cancellation)
    {
        try
        {
            var message = post.Picture is null
                ? await CallAsync("sendMessage", CreateTextFields(post), null, cancellation)
                : await CallAsync("sendPhoto", new() { ["caption"] = post.Text }, post.Picture, cancellation);
            var id = message.GetText("message_id");
            return new(id, $"{GetUrl(message.FindField("chat"))}/{id}") { PictureKey = post.Picture?.Key };
        }
        catch (NetworkException failure) when (failure.IsAboutContent && post.Picture is not null)
        {
            return await CreateAsync(post with { Picture = null }, key, cancellation);
        }
    }

    public override async Task<RemotePost> EditAsync(
        RemotePost remote,
        OutgoingPost post,
        CancellationToken cancellation
    )
    {
        try
        {
            if (remote.PictureKey is null)
            {
                await CallAsync(
                    "editMessageText",
                    new(CreateTextFields(post)) { ["message_id"] = remote.Id },
                    null,
                    cancellation
                );
                return remote;
            }
            // A message cannot lose its photo, but only get another.
            var picture = post.Picture
                ?? post.Icon
                ?? throw new NetworkException(NetworkFault.Rejected, "The site's icon could not be loaded.");
            var media = JsonSerializer.Serialize(
                new
                {
                    type = "photo",
                    media = "attach://photo",
                    caption = post.Text,
                    has_spoiler = await HasSpoilerAsync(remote, post.Text, cancellation),
                }
            );
            await CallAsync(
                "editMessageMedia",
                new() { ["message_id"] = remote.Id, ["media"] = media },
                picture,
                cancellation
            );
            return remote with { PictureKey = picture.Key };
        }
        catch (NetworkException failure) when (failure.Says("message is not modified"))
        {
            return remote;
        }
        catch (NetworkException failure) when (failure.Says("no text in the message") && remote.PictureKey is null)
        {
            // A pasted link does not tell that its message is a photo.
            return await EditAsync(remote with { PictureKey = "" }, post, cancellation);
        }
        catch (NetworkException failure) when (failure.IsAboutContent && post.Picture is not null)
        {
            return await EditAsync(remote, post with { Picture = null }, cancellation);
        }
    }

    public async Task<string> ReadTextAsync(RemotePost remote)
    {
        var message = await ReadAsync(remote);
        return message.FindText("text") ?? message.FindText("caption") ?? "";
    }

    public override Task DeleteAsync(RemotePost remote, CancellationToken cancellation) =>
        CallAsync("deleteMessage", new() { ["message_id"] = remote.Id }, null, cancellation);

    // A new photo is uncovered unless the edit says otherwise. A new caption leaves the cover, and returns the message.
    private async Task<bool> HasSpoilerAsync(RemotePost remote, string caption, CancellationToken cancellation)
    {
        JsonElement message;
        try
        {
            Dictionary<string, string> fields = new() { ["message_id"] = remote.Id, ["caption"] = caption };
            message = await CallAsync("editMessageCaption", fields, null, cancellation);
        }
        catch (NetworkException failure) when (failure.Says("message is not modified"))
        {
            message = await ReadAsync(remote);
        }
        return message.FindField("has_media_spoiler").ValueKind == JsonValueKind.True;
    }

    // A bot can read a message only in the response to an edit, so it adds a button for a moment.
    private async Task<JsonElement> ReadAsync(RemotePost remote)
    {
        const string Method = "editMessageReplyMarkup";
        object[][] rows =
        [
            [new { text = "…", callback_data = Guid.NewGuid() }],
        ];
        var markup = JsonSerializer.Serialize(new { inline_keyboard = rows });
        await CallAsync(Method, new() { ["message_id"] = remote.Id, ["reply_markup"] = markup }, null, default);
        return await CallAsync(Method, new() { ["message_id"] = remote.Id }, null, default);
    }

    private static Dictionary<string, string> CreateTextFields(OutgoingPost post) =>
        new() { ["text"] = post.Text, ["link_preview_options"] = NoCard };

    private static string GetUrl(JsonElement chat) =>
        "https://t.me/"
        + (chat.FindText("username") ?? chat.GetText("id").Replace(ChannelIdPrefix, "c/", StringComparison.Ordinal));

    private async Task<JsonElement> CallAsync(
        string method,
        Dictionary<string, string> fields,
        PostPicture? photo,
        CancellationToken cancellation
    )
    {
        fields["chat_id"] = Login.User;
        using var request = new HttpRequestMessage(HttpMethod.Post, $"{Login.Server}/bot{Login.Token}/{method}");
        request.Content = photo?.CreateForm("photo", fields) ?? new FormUrlEncodedContent(fields);
        try
        {
            var response = await transport.SendAsync(request, Login, cancellation);
            if (response.FindField("ok").ValueKind != JsonValueKind.True)
                throw new NetworkException(NetworkFault.Unknown, "Telegram did not confirm the request.");
            return response.FindField("result");
        }
        catch (NetworkException failure)
            when (failure.Says("message to delete not found") || failure.Says("message to edit not found"))
        {
            throw new NetworkException(NetworkFault.Missing, failure.Message);
        }
        catch (NetworkException failure) when (failure.Says("message can't be deleted"))
        {
            throw new NetworkException(NetworkFault.Undeletable, failure.Message);
        }
    }
}
