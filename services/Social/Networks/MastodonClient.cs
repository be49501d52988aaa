using System.Text.Json;

namespace Broadsheet.Social.Networks;

/// <summary>An account, through Mastodon's REST API (docs.joinmastodon.org/methods).</summary>
internal sealed class MastodonClient(NetworkLogin login, NetworkTransport transport) : NetworkClient(login)
{
    private const int DefaultMaxLength = 500;
    private const int MaxAltCodePoints = 1_500;

    public override async Task<RemoteProfile> VerifyAsync(CancellationToken cancellation)
    {
        var account = await CallAsync(HttpMethod.Get, "v1/accounts/verify_credentials", null, cancellation);
        var id = account.GetText("id");
        // Without this right, an unknown outcome could never be cleared up.
        await CallAsync(HttpMethod.Get, $"v1/accounts/{id}/statuses?limit=1", null, cancellation);
        var server = await CallAsync(HttpMethod.Get, "v2/instance", null, cancellation);
        if (!int.TryParse(server.FindText("configuration.statuses.max_characters"), out var maxLength))
            maxLength = DefaultMaxLength;
        return new(id, $"@{account.GetText("username")}@{server.GetText("domain")}", account.GetUrl("url"), maxLength);
    }

    // No post or file has the id 0. A server checks the token's scope first, and so responds with 403 or with 404.
    public override async Task VerifyWritingAsync(CancellationToken cancellation)
    {
        await TryAsync(HttpMethod.Delete, "v1/statuses/0");
        await TryAsync(HttpMethod.Put, "v1/media/0");

        async Task TryAsync(HttpMethod method, string path)
        {
            try
            {
                await CallAsync(method, path, null, cancellation);
            }
            catch (NetworkException failure) when (failure.Status is 404 or 405 || failure.IsAboutContent)
            {
                // The token got past the check of its scope.
            }
        }
    }

    public override Task<RemotePost> CreateAsync(OutgoingPost post, string key, CancellationToken cancellation) =>
        WriteAsync(null, post, key, cancellation);

    public override Task<RemotePost> EditAsync(RemotePost remote, OutgoingPost post, CancellationToken cancellation) =>
        WriteAsync(remote, post, null, cancellation);

    public override Task DeleteAsync(RemotePost remote, CancellationToken cancellation) =>
        CallStatusAsync(HttpMethod.Delete, remote.Id + "?delete_media=true", null, cancellation);

    public override async Task<ContentWarning?> ReadWarningAsync(RemotePost remote, CancellationToken cancellation)
    {
        var status = await CallStatusAsync(HttpMethod.Get, remote.Id, null, cancellation);
        var isSensitive = status.FindField("sensitive").ValueKind == JsonValueKind.True;
        var text = status.FindText("spoiler_text");
        return isSensitive || text is not null ? new() { IsSensitive = isSensitive, Text = text } : null;
    }

    protected override async Task<List<FoundPost>> ListPageAsync(string? before, CancellationToken cancellation)
    {
        var path = $"v1/accounts/{Login.User}/statuses?limit=40&exclude_reblogs=true&exclude_replies=true";
        var page = await CallAsync(
            HttpMethod.Get,
            before is null ? path : $"{path}&max_id={before}",
            null,
            cancellation
        );
        return
        [
            .. page.GetItems()
                .Select(status => new FoundPost(Read(status), status.GetTime("created_at"), ReadLinks(status))),
        ];
    }

    private static RemotePost Read(JsonElement status) => new(status.GetText("id"), status.GetUrl("url"));

    // Mastodon leaves a URL as text if it does not know its top-level domain.
    private static string[] ReadLinks(JsonElement status) =>
        [.. status.FindText("content")?.Split('"', '<', '>', ' ', '\n').Where(PostText.IsLink) ?? []];

    private async Task<RemotePost> WriteAsync(
        RemotePost? known,
        OutgoingPost post,
        string? key,
        CancellationToken cancellation
    )
    {
        // A post with a picture has no link card, which servers would keep for 14 days after a correction.
        var picture = post.Picture ?? post.Icon;
        var mediaId = known?.MediaId;
        if (mediaId is null || known!.PictureKey != picture?.Key)
            mediaId = await UploadAsync(post.Picture, cancellation) ?? await UploadAsync(post.Icon, cancellation);
        string[] media = mediaId is null ? [] : [mediaId];
        // An edit clears the warning unless it repeats it. A new post without one follows the account's default.
        var fields = new
        {
            status = post.Text,
            language = post.Brief.Language.Split('-')[0],
            media_ids = media,
            sensitive = post.Warning?.IsSensitive,
            spoiler_text = post.Warning?.Text,
        };
        var body = JsonContent.Create(fields, options: JsonDefaults.Options);
        var written = known is null
            ? await CallAsync(HttpMethod.Post, "v1/statuses", body, cancellation, key)
            : await CallStatusAsync(HttpMethod.Put, known.Id, body, cancellation);
        return Read(written) with { PictureKey = picture?.Key, MediaId = mediaId };
    }

    private async Task<string?> UploadAsync(PostPicture? picture, CancellationToken cancellation)
    {
        if (picture is null)
            return null;
        var alt = string.Concat((picture.Alt ?? "").EnumerateRunes().Take(MaxAltCodePoints));
        var form = picture.CreateForm("file", new() { ["description"] = alt });
        return (await FinishUploadAsync(CallAsync(HttpMethod.Post, "v2/media", form, cancellation)))?.GetText("id");
    }

    private async Task<JsonElement> CallStatusAsync(
        HttpMethod method,
        string id,
        HttpContent? body,
        CancellationToken cancellation
    )
    {
        try
        {
            return await CallAsync(method, "v1/statuses/" + id, body, cancellation);
        }
        catch (NetworkException failure) when (failure is { Fault: NetworkFault.Rejected, Status: 404 })
        {
            throw new NetworkException(NetworkFault.Missing, failure.Message);
        }
    }

    private async Task<JsonElement> CallAsync(
        HttpMethod method,
        string path,
        HttpContent? body,
        CancellationToken cancellation,
        string? key = null
    )
    {
        using var request = new HttpRequestMessage(method, $"{Login.Server}/api/{path}") { Content = body };
        request.Headers.Authorization = new("Bearer", Login.Token);
        if (key is not null)
            request.Headers.Add("Idempotency-Key", key);
        return await transport.SendAsync(request, Login, cancellation);
    }
}
