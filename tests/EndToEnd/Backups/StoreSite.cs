using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Backups;

/// <summary>An all-in-one site on SQLite, or on databases of its own in the shared MongoDB.</summary>
internal sealed class StoreSite : IAsyncDisposable
{
    private string? database;

    public required OneProcessSite Site { get; init; }

    /// <summary>Starts a site on <c>sqlite</c> or <c>mongodb</c>, optionally with prepared data.</summary>
    public static Task<StoreSite> StartAsync(string store, Func<OneProcessSite, Task>? prepare = null) =>
        StartAsync(new OneProcessSite(), store, prepare);

    /// <summary>The same for a given site, such as a real process.</summary>
    public static async Task<StoreSite> StartAsync(
        OneProcessSite site,
        string store,
        Func<OneProcessSite, Task>? prepare = null
    )
    {
        var started = new StoreSite { Site = site };
        try
        {
            if (store == "mongodb")
                site.Settings["ConnectionStrings__MongoDB"] = started.database = SharedServers.CreateMongoConnection();
            // No check of a mirror may leave this machine.
            site.Settings["Site__Mirrors__1"] = $"http://127.0.0.2:{site.Address.Port}";
            await (prepare?.Invoke(started.Site) ?? Task.CompletedTask);
            await site.InitializeAsync();
            return started;
        }
        catch
        {
            await started.DisposeAsync();
            throw;
        }
    }

    /// <summary>Runs the tool, expects an exit code and returns the output.</summary>
    public async Task<string> RunAsync(int exitCode, params string[] arguments)
    {
        var result = await CommandLine.RunAsync(Site, arguments).WaitAsync(TimeSpan.FromMinutes(3));
        Assert.True(result.ExitCode == exitCode, $"{arguments[0]} ended with {result.ExitCode}: {result.Output}");
        return result.Output;
    }

    /// <summary>Sends a request that must succeed. Returns the path with the id of the response appended.</summary>
    public async Task<string> SendAsync(string method, string path, object? body = null)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), path)
        {
            Content = body as HttpContent ?? (body is null ? null : JsonContent.Create(body)),
        };
        using var response = await Site.Operator.SendAsync(request);
        var text = await response.Content.ReadAsStringAsync();
        Assert.True(response.IsSuccessStatusCode, $"{method} {path}: {text}");
        return text.StartsWith('{') ? $"{path}/{JsonNode.Parse(text)!["id"]}" : path;
    }

    /// <summary>Publishes an article and returns its id when it has a page.</summary>
    public async Task<string> PublishAsync(string guid, string? kind = null)
    {
        var id = await Site.PostArticleAsync(
            new
            {
                guid,
                kind,
                headline = guid,
                section = "News",
                language = "en",
                body = $"<p>About {guid}.</p>",
            }
        );
        await Site.WaitForPathAsync(id);
        return id;
    }

    public Task<string> GetAsync(string path) => Site.Operator.GetStringAsync(path);

    public async ValueTask DisposeAsync()
    {
        await Site.DisposeAsync();
        if (database is not null)
            await SharedServers.DropDatabasesAsync(database);
    }
}
