using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Modules;
using Broadsheet.Rendering;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>Rendering with a read model of three articles, and a fake of Search.</summary>
public abstract class RenderingServiceTestBase : IAsyncLifetime
{
    private protected static readonly Article First = ArticleSamples.Plain() with { Topics = ["Bridges"] };

    private protected static readonly Article Persian = ArticleSamples.Plain(2) with
    {
        Language = "fa",
        Section = ["ایران"],
        Path = "/%D8%A7%DB%8C%D8%B1%D8%A7%D9%86/2026/05/03/%D9%BE%D9%84-0000000000000002",
    };

    private protected static readonly Article Withdrawn = ArticleSamples.Plain(3) with
    {
        Status = ArticleStatus.Withdrawn,
        Version = 2,
    };

    private protected readonly string Folder = Directory.CreateTempSubdirectory("broadsheet-rendering-").FullName;
    private WebApplication app = null!;

    /// <summary>A reader without a gateway.</summary>
    private protected HttpClient Reader { get; private set; } = null!;

    private protected FakeSearch Search { get; } = new();

    /// <summary>Further settings, which a constructor may add.</summary>
    private protected Dictionary<string, string> Settings { get; } = [];

    private protected IServiceProvider Services => app.Services;

    /// <inheritdoc />
    public async ValueTask InitializeAsync()
    {
        Directory.CreateDirectory(Path.Combine(Folder, "pages"));
        await File.WriteAllTextAsync(
            Path.Combine(Folder, "pages", "about.md"),
            "# About & us\n\n| a | b |\n|---|---|\n| 1 | 2 |\n\n<script>alert(1)</script>"
        );
        Directory.CreateDirectory(Path.Combine(Folder, "root"));
        await File.WriteAllTextAsync(Path.Combine(Folder, "root", "ads.txt"), "ads.example, 1, DIRECT");
        await File.WriteAllTextAsync(Path.Combine(Folder, "root", "sitemap-archive.xml"), "<urlset/>");
        await File.WriteAllTextAsync(Path.Combine(Folder, "root", "robots.txt"), "User-agent: Scraper\nDisallow: /");
        var builder = ProcessDefaults.CreateBuilder([]);
        builder.WebHost.UseTestServer();
        builder.Configuration["Data"] = Folder;
        builder.Configuration["Site:Address"] = "https://site.example";
        builder.Configuration["Site:AiTraining"] = "false";
        foreach (var (name, value) in Settings)
            builder.Configuration[name] = value;
        builder.AddDefaults("test").AddSite();
        builder.AddModule(new RenderingService());
        builder.AddBus();
        builder.Services.AddHttpClient("search").ConfigurePrimaryHttpMessageHandler(() => Search);
        // There is no Storage to catch up with.
        foreach (
            var background in builder
                .Services.Where(service =>
                    service.ServiceType == typeof(IHostedService)
                    && (
                        service.ImplementationFactory is not null
                        || service.ImplementationType?.Assembly == typeof(RenderingService).Assembly
                    )
                )
                .ToList()
        )
            builder.Services.Remove(background);
        Replace(builder.Services);
        app = builder.Build();
        app.MapModules();
        await app.StartAsync();
        Reader = app.GetTestClient();
        await Model.StoreAsync(
            [.. new[] { First, Persian, Withdrawn }.Select(article => ArticleSamples.Published(article))],
            default
        );
        Updater.IsComplete = true;
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        await app.DisposeAsync();
        Directory.Delete(Folder, recursive: true);
        GC.SuppressFinalize(this);
    }

    private protected virtual void Replace(IServiceCollection services) { }

    private protected IReadModel Model => app.Services.GetRequiredService<IReadModel>();

    private protected IReadModel StoredModel =>
        app.Services.GetRequiredKeyedService<IReadModel>(PictureFilter.StoredKey);

    private protected ReadModelUpdater Updater => app.Services.GetRequiredService<ReadModelUpdater>();
}
