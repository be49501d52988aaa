namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>Requests that count as a person's, unlike those of <see cref="TestSite.Reader"/>.</summary>
public static class ReaderVisits
{
    public const string PhoneAgent =
        "Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 Chrome/140.0.0.0 Mobile Safari/537.36";

    /// <summary>Opens a page with the headers of a browser's navigation.</summary>
    public static async Task<HttpResponseMessage> VisitAsync(this TestSite site, string path, string? referrer = null)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        request.Headers.Add("User-Agent", PhoneAgent);
        request.Headers.Add("Accept", "text/html");
        request.Headers.Referrer = referrer is null ? null : new(referrer);
        return await site.Reader.SendAsync(request);
    }
}
