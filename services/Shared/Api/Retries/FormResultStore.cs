using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Api.Retries;

/// <summary>Keeps the pages that answered forms, for all processes of a service. They may show secrets.</summary>
internal sealed class FormResultStore(DocumentCollection<FormResult> results, TimeProvider time)
{
    private const int TagBytes = 16;

    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(10);

    // Each key seals one page, so the nonce need not change.
    private static readonly byte[] Nonce = new byte[12];

    /// <summary>Adds the store to a service's database. Services in one process share the first's.</summary>
    public static void Add(IServiceCollection services, string service)
    {
        if (services.Any(known => known.ServiceType == typeof(FormResultStore)))
            return;
        services.AddDocuments(service, FormResult.Schema);
        services.AddJob<FormResultStore>(
            new("form-result-expiry", Lifetime) { FirstPause = Lifetime, ExclusiveIn = service },
            (store, stopping) => store.RemoveExpiredAsync(stopping)
        );
    }

    /// <summary>Stores a page. Returns the secret that opens it, together with the browser's token.</summary>
    public async Task<string> AddAsync(Page page, string? browser, CancellationToken cancellation)
    {
        var secret = RandomNumberGenerator.GetHexString(32, lowercase: true);
        var plain = JsonSerializer.SerializeToUtf8Bytes(page);
        var content = new byte[TagBytes + plain.Length];
        using (var cipher = CreateCipher(secret, browser))
            cipher.Encrypt(Nonce, plain, content.AsSpan(TagBytes), content.AsSpan(0, TagBytes));
        await results.SetAsync(new(GetId(secret), time.Now(), Convert.ToBase64String(content)), cancellation);
        return secret;
    }

    /// <summary>The page; null if it has expired or belongs to another browser.</summary>
    public async Task<Page?> FindAsync(string secret, string? browser, CancellationToken cancellation)
    {
        var found = await results.FindAsync(GetId(secret), cancellation);
        if (found is null || found.Created <= time.Now() - Lifetime)
            return null;
        var content = Convert.FromBase64String(found.Content);
        var plain = new byte[content.Length - TagBytes];
        using var cipher = CreateCipher(secret, browser);
        try
        {
            cipher.Decrypt(Nonce, content.AsSpan(TagBytes), content.AsSpan(0, TagBytes), plain);
        }
        catch (AuthenticationTagMismatchException)
        {
            return null;
        }
        return JsonSerializer.Deserialize<Page>(plain);
    }

    private Task RemoveExpiredAsync(CancellationToken cancellation) =>
        results.RemoveAsync(FormResult.ByCreated.AtMost(time.Now() - Lifetime), cancellation);

    private static string GetId(string secret) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(secret)));

    private static AesGcm CreateCipher(string secret, string? browser) =>
        new(HMACSHA256.HashData(Encoding.UTF8.GetBytes(secret), Encoding.UTF8.GetBytes(browser ?? "")), TagBytes);

    /// <summary>A response with status 200.</summary>
    /// <param name="Headers">Its headers, without cookies.</param>
    /// <param name="Body">Its HTML.</param>
    public sealed record Page(Dictionary<string, string?[]> Headers, byte[] Body);
}
