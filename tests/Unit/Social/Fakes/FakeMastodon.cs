using System.Globalization;
using System.Net;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Tests.Unit.Social.Fakes;

/// <summary>One account, after docs.joinmastodon.org/methods.</summary>
public sealed class FakeMastodon(Func<DateTimeOffset> clock) : FakeNetwork("Mastodon", clock)
{
    private const string Url = "https://mastodon.example/@paper";
    private static readonly Reply NotFound = new(404, new { error = "Record not found" });

    private readonly Dictionary<string, Received> uploads = [];
    private readonly Dictionary<string, FakePost> keys = [];

    /// <summary>Whether the token has only the scopes that read.</summary>
    public bool IsReadOnly { get; set; }

    protected override bool ChangesPost(Received request) => request.Method != "GET" && request.File is null;

    protected override Reply Limit(IHeaderDictionary headers, TimeSpan pause)
    {
        headers["X-RateLimit-Reset"] = (Now + pause).UtcDateTime.ToString("O");
        return new(429, new { error = "Too many requests" });
    }

    protected override Reply Answer(Received request)
    {
        if (request.Authorization != "Bearer " + AcceptedToken)
            return new(401, new { error = "The access token is invalid" });
        if (IsReadOnly && request.Method != "GET")
            return new(403, new { error = "This action is outside the authorized scopes" });
        return (request.Method, request.Path.Split('/')[2..]) switch
        {
            ("GET", ["v1", "accounts", "verify_credentials"]) => new(
                200,
                new
                {
                    id = "7",
                    username = "paper",
                    url = Url,
                }
            ),
            ("GET", ["v2", "instance"]) => new(
                200,
                new { domain = "mastodon.example", configuration = new { statuses = new { max_characters = 500 } } }
            ),
            ("GET", ["v1", "accounts", "7", "statuses"]) => new(
                200,
                ListBefore(request["max_id"], request["limit"]).Select(Describe).ToList()
            ),
            ("POST", ["v2", "media"]) => Upload(request),
            ("POST", ["v1", "statuses"]) => Create(request),
            (_, ["v1", "statuses", var id]) when !Posts.ContainsKey(id) => NotFound,
            ("GET", ["v1", "statuses", var id]) => new(200, Describe(Posts[id])),
            ("PUT", ["v1", "statuses", var id]) => Save(Posts[id], request),
            ("DELETE", ["v1", "statuses", var id]) when Posts.TryRemove(id, out var gone) => new(200, Describe(gone)),
            _ => NotFound,
        };
    }

    private static bool IsLink(string word) => word.StartsWith("http", StringComparison.Ordinal);

    private static object Describe(FakePost post)
    {
        var words = post.Text.Split().Select(word => IsLink(word) ? Link(word) : WebUtility.HtmlEncode(word));
        return new
        {
            id = post.Id,
            url = $"{Url}/{post.Id}",
            created_at = post.Created,
            sensitive = post.IsCovered,
            spoiler_text = post.Warning,
            content = $"<p>{string.Join(' ', words)}</p>",
        };

        static string Link(string url) =>
            $"<a href=\"{url}\"><span class=\"invisible\">{url.Replace("://", "://</span><span>")}</span></a>";
    }

    private Reply Upload(Received request)
    {
        if (RejectsPictures || request["description"]?.EnumerateRunes().Count() > 1500)
            return new(422, new { error = "Validation failed" });
        var id = CreateId();
        uploads[id] = request;
        return new(200, new { id });
    }

    private Reply Create(Received request)
    {
        if (request.Key is not null && keys.TryGetValue(request.Key, out var first) && Now < first.Created.AddHours(1))
            return Posts.TryGetValue(first.Id, out var known) ? new(200, Describe(known)) : NotFound;
        var post = new FakePost(CreateId(), Now, "");
        keys[request.Key ?? ""] = post;
        return Save(post, request);
    }

    // As in UpdateStatusService, an edit resets what it leaves out. StatusLengthValidator also counts the warning.
    private Reply Save(FakePost post, Received request)
    {
        var text = request["status"]!;
        var warning = request["spoiler_text"] ?? "";
        var length = text.Split().Sum(word => 1 + (IsLink(word) ? 23 : new StringInfo(word).LengthInTextElements));
        if (length + warning.Length > 501)
            return new(422, new { error = "Validation failed: Text character limit of 500 exceeded" });
        var upload = request.Fields["media_ids"]?.AsArray().Select(id => uploads[(string)id!]).SingleOrDefault();
        Posts[post.Id] = post with
        {
            Text = text,
            Picture = upload?.File,
            Alt = upload?["description"],
            IsCovered = request["sensitive"] == "true" || warning != "",
            Warning = warning,
        };
        return new(200, Describe(Posts[post.Id]));
    }
}
