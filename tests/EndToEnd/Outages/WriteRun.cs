using System.Globalization;
using System.Net.Http.Headers;
using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Outages;

/// <summary>One run of a write. Each article or other thing that it needs is made when it is first named.</summary>
internal sealed partial class WriteRun(FaultySite site, NewsroomClient owner, WriteScript script)
{
    private const int MaxRedirects = 3;

    private readonly Dictionary<string, string> values = [];
    private readonly Dictionary<string, (byte[] Bytes, MediaTypeHeaderValue? Type)> files = [];
    private string request = "";
    private string[] headers = [];

    /// <summary>The word that the form of the write has; null if it is no form, or has none.</summary>
    public string? TypedWord =>
        script.Head.Contains("={word}") && IsPage(request.Split(' ')[1]) ? values["word"] : null;

    /// <summary>The line of the write, with its placeholders filled.</summary>
    public string Request => request;

    public static bool IsPage(string path) => Page().IsMatch(path);

    public async Task PrepareAsync()
    {
        foreach (var line in script.List("given"))
            await RequireAsync(line);
        request = await FillAsync(script.Head);
        foreach (var header in script.List("header"))
            headers = [.. headers, await FillAsync(header)];
        await site.SettleAsync();
    }

    /// <summary>Sends the write, always the same one, and lets the site settle.</summary>
    public async Task<TestStory.Reply> SendAsync(Func<string, CallFault> decide)
    {
        site.Faults.Decide = decide;
        var reply = await SendAsync(request, [.. headers, CallFaults.Header + ": 1"]);
        await site.SettleAsync();
        return reply;
    }

    /// <summary>Sends the write with another line or further headers, and lets the site settle.</summary>
    public async Task<TestStory.Reply> SendChangedAsync(Func<string, string> change, params string[] added)
    {
        var reply = await SendAsync(change(request), [.. headers, .. added]);
        await site.SettleAsync();
        return reply;
    }

    /// <summary>The first of the script's effects that is not there; null if all are.</summary>
    public async Task<string?> FindMissingEffectAsync() => await ListMissingEffectsAsync().FirstOrDefaultAsync();

    /// <summary>The script's effects that are not there.</summary>
    public async IAsyncEnumerable<string> ListMissingEffectsAsync()
    {
        foreach (var line in script.Lines)
        {
            if (line.Split(' ', 3) is not [("has" or "once" or "lacks") and var keyword, var url, var words])
                continue;
            var page = await ReadAsync(await FillAsync(url));
            var count = page.Split(await FillAsync(words)).Length - 1;
            var holds = keyword switch
            {
                "has" => count > 0,
                "once" => count == 1,
                _ => count == 0,
            };
            if (!holds)
                yield return $"{line} (found {count} in {page[..Math.Min(page.Length, 300)]})";
        }
    }

    /// <summary>Whether readers can find the word that must stay off the site.</summary>
    public async Task<bool> IsSecretOutAsync() =>
        values.TryGetValue("secret", out var secret)
        && (
            (int)(await site.SearchAsync("correct=no&q=" + secret))["total"]! != 0
            || (await ReadAsync("/")).Contains(secret)
        );

    /// <summary>Lets the time pass that the script has postponed or cancelled, if it has one.</summary>
    public async Task PassOldTimeAsync()
    {
        if (values.TryGetValue("soon", out var soon))
            await site.AdvancePastAsync(DateTimeOffset.Parse(soon, CultureInfo.InvariantCulture));
    }

    private async Task<string> FillAsync(string text)
    {
        foreach (var name in Placeholder().Matches(text).Select(match => match.Groups[1].Value).Distinct())
        {
            if (!values.TryGetValue(name, out var value))
                values[name] = value = await CreateAsync(name);
            text = text.Replace($"{{{name}}}", value);
        }
        return text;
    }

    private async Task<string> CreateAsync(string name)
    {
        if (WriteScript.All.SingleOrDefault(entry => entry.Head == "let " + name) is { } definition)
        {
            var value = "";
            foreach (var line in definition.Lines)
                value = await RequireAsync(line) ?? value;
            return value;
        }
        return name switch
        {
            "word" or "secret" or "old" or "other" or "guid" => "w" + Guid.NewGuid().ToString("N")[..15],
            "soon" => FormatTime(site.Now.AddSeconds(30)),
            "later" => FormatTime(site.Now.AddDays(30)),
            "latest" => FormatTime(site.Now.AddDays(31)),
            "owner" => owner.Id,
            "password" => NewsroomClient.Password,
            _ => site.Constants[name],
        };

        static string FormatTime(DateTimeOffset time) =>
            time.ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture);
    }

    // Returns what follows the arrow: a placeholder, a group of an expression, or the value at a path in the JSON.
    private async Task<string?> RequireAsync(string line)
    {
        var parts = line.Split(" -> ");
        var sent = (await FillAsync(parts[0])).Split(" | ");
        var reply = await SendAsync(sent[0], sent[1..]);
        Assert.True(reply.Status < 400, $"{sent[0]}: {reply.Status} {reply.Text}");
        if (!line.StartsWith("GET ", StringComparison.Ordinal))
            await site.SettleAsync();
        if (parts is not [_, var selector])
            return null;
        if (selector[0] == '{')
            return await FillAsync(selector);
        var value =
            selector[0] == '~'
                ? Regex.Match(reply.Headers + reply.Text, await FillAsync(selector[1..])).Groups[1].Value
                : reply[selector];
        Assert.False(string.IsNullOrEmpty(value), $"{line}: {reply.Text}");
        return value;
    }

    private async Task<string> ReadAsync(string url)
    {
        var reply = await SendAsync("GET " + url, []);
        for (var hops = 0; hops < MaxRedirects && Location().Match(reply.Headers) is { Success: true } next; hops++)
            reply = await SendAsync("GET " + next.Groups[1].Value, []);
        Assert.True(reply.Status < 500, $"GET {url}: {reply.Status} {reply.Text}");
        return reply.Text;
    }

    private async Task<TestStory.Reply> SendAsync(string line, string[] added)
    {
        var parts = line.Split(' ', 3);
        var path = parts[1];
        using var message = new HttpRequestMessage(new(parts[0]), path);
        if (parts[0] != "GET")
            message.Content = CreateContent(parts.ElementAtOrDefault(2) ?? "", IsPage(path));
        foreach (var header in added.Select(header => header.Split(": ")))
            message.Headers.TryAddWithoutValidation(header[0], header[1]);
        if (path == "/api/documents")
            message.Headers.Add("Authorization", (await site.GetAgencyHeaderAsync()).Split(": ")[1]);
        using var stranger = new NewsroomClient(site.Address);
        var client = path.Split('/', '?')[1] switch
        {
            "api" => site.Operator,
            "newsroom" when !SignedOut().IsMatch(path) => owner.Http,
            _ => stranger.Http,
        };
        using var response = await client.SendAsync(message);
        return new(
            (int)response.StatusCode,
            await response.Content.ReadAsStringAsync(),
            $"{response.Headers}{response.Content.Headers}"
        );
    }

    private HttpContent? CreateContent(string body, bool isForm)
    {
        if (body is ['@', .. var name])
            return ReadFile(name);
        if (!isForm)
            return body == "" ? null : new StringContent(body, Encoding.UTF8, "application/json");
        var fields = body.Split('&', StringSplitOptions.RemoveEmptyEntries)
            .Select(field => field.Split('=', 2))
            .ToList();
        if (!body.Contains("=@"))
            return new FormUrlEncodedContent(fields.Select(field => KeyValuePair.Create(field[0], field[1])));
        var form = new MultipartFormDataContent();
        foreach (var field in fields)
            if (field[1] is ['@', .. var file])
                form.Add(ReadFile(file), field[0], "file");
            else
                form.Add(new StringContent(field[1]), field[0]);
        return form;
    }

    // An archive has the time of its creation, and a repeated request must have the same body.
    private ByteArrayContent ReadFile(string name)
    {
        if (!files.TryGetValue(name, out var file))
        {
            using var made = WriteFiles.Create(name.Split(':', 2)[0], name.Split(':', 2).ElementAtOrDefault(1) ?? "");
            using var bytes = new MemoryStream();
            made.CopyTo(bytes, null, default);
            files[name] = file = (bytes.ToArray(), made.Headers.ContentType);
        }
        return new(file.Bytes) { Headers = { ContentType = file.Type } };
    }

    [GeneratedRegex(@"\{([a-z][A-Za-z]*)\}")]
    private static partial Regex Placeholder();

    [GeneratedRegex(@"^/(?!api/|newsroom/api/|newsroom/recordings|newsroom/imports/\w+/media/)")]
    private static partial Regex Page();

    [GeneratedRegex("^/newsroom/(?:join|sign-in|sign-out|forgot-password|reset-password)")]
    private static partial Regex SignedOut();

    [GeneratedRegex(@"^Location: (\S+)", RegexOptions.Multiline)]
    private static partial Regex Location();
}
