using System.Text.Json;

namespace Broadsheet.Social.Networks;

/// <summary>An account, through its server's XRPC API (docs.bsky.app).</summary>
internal sealed class BlueskyClient(NetworkLogin login, NetworkTransport transport) : NetworkClient(login)
{
    private const int MaxLength = 300;
    private const int MaxThumbnailBytes = 1_000_000;

    // An account has 300 sign-ins a day, which a revoked password must not use up.
    private static readonly TimeSpan SignInPause = TimeSpan.FromMinutes(30);

    private volatile string? accessToken;
    private volatile FailedSignIn? failedSignIn;

    private string Repository => $"repo={Login.User}&collection={BlueskyRecord.Collection}";

    public override async Task<RemoteProfile> VerifyAsync(CancellationToken cancellation)
    {
        var session = await CallAsync("server.getSession", null, cancellation);
        var did = session.GetText("did");
        return new(did, "@" + session.GetText("handle"), "https://bsky.app/profile/" + did, MaxLength);
    }

    public override async Task<RemotePost> CreateAsync(OutgoingPost post, string key, CancellationToken cancellation)
    {
        var record = post.ReplyTo is null
            ? BlueskyRecord.CreateWithCard(post, await UploadAsync(post.Picture, cancellation), transport.Now)
            : BlueskyRecord.CreateReply(post, await ReadAsync(post.ReplyTo, cancellation), transport.Now);
        return Describe(await WriteAsync("repo.putRecord", key, record, cancellation), post.ReplyTo is not null);
    }

    public override Task DeleteAsync(RemotePost remote, CancellationToken cancellation) =>
        WriteAsync("repo.deleteRecord", remote.Id, null, cancellation);

    public override async Task<ContentWarning?> ReadWarningAsync(RemotePost remote, CancellationToken cancellation)
    {
        var labels = (await ReadAsync(remote, cancellation)).FindField("value.labels");
        return labels.ValueKind == JsonValueKind.Object ? new() { Labels = labels } : null;
    }

    protected override async Task<List<FoundPost>> ListPageAsync(string? before, CancellationToken cancellation)
    {
        var query = $"repo.listRecords?{Repository}&limit=100";
        var page = await CallAsync(before is null ? query : $"{query}&cursor={before}", null, cancellation);
        return [.. page.FindField("records").GetItems().Select(Find)];

        FoundPost Find(JsonElement record)
        {
            var post = Describe(record, record.FindText("value.reply") is not null);
            var text = record.FindText("value.text") ?? "";
            return new(post, record.GetTime("value.createdAt"), [.. text.Split().Where(PostText.IsLink)])
            {
                Text = text,
            };
        }
    }

    private RemotePost Describe(JsonElement record, bool isReply)
    {
        var key = record.GetText("uri").Split('/')[^1];
        return new(key, $"https://bsky.app/profile/{Login.User}/post/{key}") { IsReply = isReply };
    }

    // The server checks the size only when a post names the file.
    private async Task<JsonElement?> UploadAsync(PostPicture? picture, CancellationToken cancellation)
    {
        if (picture is not { Content.Length: <= MaxThumbnailBytes })
            return null;
        var uploaded = await FinishUploadAsync(CallAsync("repo.uploadBlob", picture.CreateContent, cancellation));
        return uploaded?.FindField("blob") is { ValueKind: JsonValueKind.Object } blob ? blob : null;
    }

    private async Task<JsonElement> ReadAsync(RemotePost remote, CancellationToken cancellation)
    {
        try
        {
            return await CallAsync($"repo.getRecord?{Repository}&rkey={remote.Id}", null, cancellation);
        }
        catch (NetworkException failure) when (failure.Says("RecordNotFound"))
        {
            throw new NetworkException(NetworkFault.Missing, failure.Message);
        }
    }

    private Task<JsonElement> WriteAsync(string method, string rkey, object? record, CancellationToken cancellation)
    {
        var body = new
        {
            repo = Login.User,
            collection = BlueskyRecord.Collection,
            rkey,
            record,
        };
        return CallAsync(method, () => JsonContent.Create(body, options: JsonDefaults.Options), cancellation);
    }

    // A session lasts two hours. Signing in again spares the processes from sharing a refresh token.
    private async Task<JsonElement> CallAsync(
        string method,
        Func<HttpContent>? createBody,
        CancellationToken cancellation
    )
    {
        accessToken ??= await SignInAsync(cancellation);
        try
        {
            return await SendAsync(method, createBody?.Invoke(), accessToken, cancellation);
        }
        catch (NetworkException failure)
            when (failure.Says("ExpiredToken") || failure.Says("InvalidToken") || failure.Status == 401)
        {
            accessToken = await SignInAsync(cancellation);
            return await SendAsync(method, createBody?.Invoke(), accessToken, cancellation);
        }
    }

    private async Task<string> SignInAsync(CancellationToken cancellation)
    {
        if (failedSignIn is { } last && (transport.Now - last.Time).Duration() < SignInPause)
            throw new NetworkException(NetworkFault.Unavailable, last.Message);
        try
        {
            var body = JsonContent.Create(new { identifier = Login.User, password = Login.Token });
            return (await SendAsync("server.createSession", body, null, cancellation)).GetText("accessJwt");
        }
        catch (NetworkException failure)
        {
            failedSignIn = failure.Status == 401 ? new(failure.Message, transport.Now) : null;
            throw new NetworkException(NetworkFault.Unavailable, failure.Message) { RetryAt = failure.RetryAt };
        }
    }

    private async Task<JsonElement> SendAsync(
        string method,
        HttpContent? body,
        string? token,
        CancellationToken cancellation
    )
    {
        var verb = body is null ? HttpMethod.Get : HttpMethod.Post;
        using var request = new HttpRequestMessage(verb, $"{Login.Server}/xrpc/com.atproto.{method}")
        {
            Content = body,
        };
        if (token is not null)
            request.Headers.Authorization = new("Bearer", token);
        return await transport.SendAsync(request, Login, cancellation);
    }

    private sealed record FailedSignIn(string Message, DateTimeOffset Time);
}
