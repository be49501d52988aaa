using System.Collections.Concurrent;
using System.Reflection;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Tests.Unit.Rendering.Syndication;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>
/// The cost of an uncached page, in counts that do not depend on the machine. Sizes may grow by about a fifth. Raise a
/// limit only for a feature that is worth it, after running <c>tests/bench/run pages</c>.
/// </summary>
public sealed class PageCostTests(ITestOutputHelper output) : RenderingServiceTestBase
{
    private readonly ConcurrentQueue<string> queries = new();

    [Theory]
    [InlineData("home", 1, 45_000, 1_060_000)]
    [InlineData("article", 4, 12_700, 450_000)]
    public async Task A_page_stays_within_its_budget(
        string kind,
        int maxQueries,
        int maxHtmlBytes,
        int maxAllocatedBytes
    )
    {
        var articles = Enumerable
            .Range(10, 60)
            .Select(number => FrontPageSamples.Create(number, 6, number % 3 > 0))
            .ToList();
        await Model.StoreAsync([.. articles.Select(article => ArticleSamples.Published(article))], default);
        queries.Clear();
        var html = await Reader.GetByteArrayAsync(kind == "home" ? "/" : First.Path);
        var asked = queries.ToList();

        var context = await Services.GetRequiredService<PageContextBuilder>().BuildAsync(Profile.First, default);
        var related = new RelatedContent { Related = [.. articles.Take(4)] };
        var sections = FrontPageSamples.BySection(articles);
        // The first rendering parses the templates.
        var allocated = Math.Min(CountAllocatedBytes(), CountAllocatedBytes());

        output.WriteLine($"{kind}: {string.Join(", ", asked)}; {html.Length} bytes of HTML; {allocated} allocated");
        Assert.InRange(asked.Count, 1, maxQueries);
        Assert.InRange(html.Length, maxHtmlBytes / 2, maxHtmlBytes);
        Assert.InRange(allocated, 1, maxAllocatedBytes);

        long CountAllocatedBytes()
        {
            var before = GC.GetAllocatedBytesForCurrentThread();
            var page =
                kind == "home"
                    ? HomeView.Render(context, articles, sections)
                    : ArticleView.Render(context, SyndicationSamples.Full(), related);
            PageLayout.Render(context, page);
            return GC.GetAllocatedBytesForCurrentThread() - before;
        }
    }

    private PublicationProfile Profile =>
        PublicationProfile.For(Services.GetRequiredService<IOptions<SiteOptions>>().Value);

    private protected override void Replace(IServiceCollection services) =>
        services.AddSingleton(provider =>
        {
            var model = DispatchProxy.Create<IReadModel, CountingModel>();
            var counting = (CountingModel)model;
            counting.Model = ActivatorUtilities.CreateInstance<PictureFilter>(provider);
            counting.Queries = queries;
            return model;
        });

    public class CountingModel : DispatchProxy
    {
        internal IReadModel? Model { get; set; }

        internal ConcurrentQueue<string>? Queries { get; set; }

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
        {
            if (targetMethod!.Name.EndsWith("Async", StringComparison.Ordinal))
                Queries!.Enqueue(targetMethod.Name);
            return targetMethod.Invoke(Model, args);
        }
    }
}
