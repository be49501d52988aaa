using System.Net;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Members;

/// <summary>Gives each test readers of its own, a tier, and a working relay and Stripe.</summary>
public abstract class MemberTestBase(MemberSite site) : IAsyncLifetime
{
    protected const string Me = "/_account/me";
    protected const string Desk = "/newsroom/members";
    protected const string Free = "members";
    protected const string Paid = "members paid supporter";

    private readonly List<TestMember> readers = [];

    protected MemberSite Site => site;

    /// <inheritdoc />
    public async ValueTask InitializeAsync() => await MemberSite.AddOffersAsync(site);

    /// <inheritdoc />
    public ValueTask DisposeAsync()
    {
        readers.ForEach(reader => reader.Dispose());
        site.Relay.Answer("", null);
        site.Stripe.IsDown = false;
        site.Stripe.Events.Clear();
        GC.SuppressFinalize(this);
        return ValueTask.CompletedTask;
    }

    protected static string ToWords(string page) => WebUtility.HtmlDecode(Regex.Replace(page, @"(?:\s|<[^>]*>)+", " "));

    protected static async Task<int> PostAsync(TestMember reader, string path, params (string, string)[] fields)
    {
        using var response = await reader.Browser.PostFormAsync(path, fields);
        return (int)response.StatusCode;
    }

    protected TestMember CreateReader(string? email = null)
    {
        readers.Add(new(site, site.Relay, email));
        return readers[^1];
    }

    protected async Task<TestMember> SignInAsync(string? email = null)
    {
        var reader = CreateReader(email);
        await reader.SignInAsync();
        return reader;
    }

    protected Task<NewsroomClient> OpenDeskAsync() => NewsroomClient.CreateAsync(site, "administrator");
}
