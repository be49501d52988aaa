using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;

namespace Broadsheet.Tests.EndToEnd.Newsletters;

/// <summary>A browser's subscription, with a push service of its own.</summary>
public sealed class TestDevice : IAsyncDisposable
{
    private readonly ECDiffieHellman key = ECDiffieHellman.Create(ECCurve.NamedCurves.nistP256);
    private LocalWebServer service = null!;

    public byte[] Secret { get; } = RandomNumberGenerator.GetBytes(16);

    public byte[] PrivateKey => key.ExportParameters(true).D!;

    /// <summary>The status with which the push service answers.</summary>
    public int Status { get; set; } = 201;

    /// <summary>The time that the push service takes to answer. It may be infinite.</summary>
    public TimeSpan Delay { get; set; }

    /// <summary>The requests that the push service has got.</summary>
    public ConcurrentQueue<(Dictionary<string, string> Headers, byte[] Body)> Requests { get; } = [];

    public List<JsonNode> Notifications =>
        [.. Requests.Select(request => JsonNode.Parse(Decrypt(request.Body))!["notification"]!)];

    public List<string> ArticleIds => [.. Requests.Select(request => request.Headers["Topic"])];

    public JsonNode? LastMirrors => JsonNode.Parse(Decrypt(Requests.Last().Body))!["mirrors"];

    private byte[] PublicKey => [4, .. key.ExportParameters(false).Q.X!, .. key.ExportParameters(false).Q.Y!];

    public static async Task<TestDevice> StartAsync()
    {
        var device = new TestDevice();
        device.service = await LocalWebServer.StartAsync(async context =>
        {
            using var body = new MemoryStream();
            await context.Request.Body.CopyToAsync(body);
            var headers = context.Request.Headers.ToDictionary(header => header.Key, header => header.Value.ToString());
            device.Requests.Enqueue((headers, body.ToArray()));
            await Task.Delay(device.Delay, context.RequestAborted)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            context.Response.StatusCode = device.Status;
        });
        return device;
    }

    /// <summary>The fields that the page's script sends.</summary>
    public (string Name, string Value)[] ListFields() =>
        [
            ("endpoint", $"http://127.0.0.1:{service.Port}/push"),
            ("p256dh", Base64Url.EncodeToString(PublicKey)),
            ("auth", Base64Url.EncodeToString(Secret)),
        ];

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        await service.DisposeAsync();
        key.Dispose();
    }

    // RFC 8291, section 3.4, for a single record.
    private byte[] Decrypt(byte[] body)
    {
        var (salt, senderKey, sha) = (body[..16], body[21..86], HashAlgorithmName.SHA256);
        using var sender = ECDiffieHellman.Create(
            new ECParameters
            {
                Curve = ECCurve.NamedCurves.nistP256,
                Q = new() { X = senderKey[1..33], Y = senderKey[33..] },
            }
        );
        byte[] info = [.. "WebPush: info\0"u8, .. PublicKey, .. senderKey];
        var material = HKDF.DeriveKey(sha, key.DeriveRawSecretAgreement(sender.PublicKey), 32, Secret, info);
        using var cipher = new AesGcm(
            HKDF.DeriveKey(sha, material, 16, salt, [.. "Content-Encoding: aes128gcm\0"u8]),
            16
        );
        var plain = new byte[body.Length - 86 - 16];
        cipher.Decrypt(
            HKDF.DeriveKey(sha, material, 12, salt, [.. "Content-Encoding: nonce\0"u8]),
            body[86..^16],
            body[^16..],
            plain
        );
        return plain[..Array.LastIndexOf(plain, (byte)2)];
    }
}
