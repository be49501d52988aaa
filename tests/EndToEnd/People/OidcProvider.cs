using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Tests.EndToEnd.People;

/// <summary>An OpenID Connect provider on loopback that identifies every visitor as <see cref="User"/>.</summary>
public sealed class OidcProvider : IAsyncDisposable
{
    private const string ClientId = "newsroom";
    private const string ClientSecret = "secret-of-the-test-client";

    private readonly RSA key = RSA.Create(2048);
    private readonly ConcurrentDictionary<string, (string Nonce, string Challenge)> codes = [];
    private LocalWebServer server = null!;

    public (string Subject, string Email, bool IsVerified) User { get; set; }

    /// <summary>
    /// The claim <c>xms_edov</c> of the ID token. With it the provider sends no <c>email_verified</c>, like Entra ID.
    /// </summary>
    public object? DomainOwnerClaim { get; set; }

    private string Issuer => $"http://localhost:{server.Port}";

    /// <summary>Starts the provider, and adds the settings for it to those of a site.</summary>
    public async Task StartAsync(Dictionary<string, string> settings)
    {
        server = await LocalWebServer.StartAsync(async context =>
            await (await AnswerAsync(context.Request)).ExecuteAsync(context)
        );
        settings["Newsroom__Oidc__Authority"] = Issuer;
        settings["Newsroom__Oidc__ClientId"] = ClientId;
        settings["Newsroom__Oidc__ClientSecret"] = ClientSecret;
        settings["Newsroom__Oidc__Name"] = "Harbour ID";
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        if (server is not null)
            await server.DisposeAsync();
        key.Dispose();
    }

    private static string Encode(object value) => Base64Url.EncodeToString(JsonSerializer.SerializeToUtf8Bytes(value));

    private async Task<IResult> AnswerAsync(HttpRequest request) =>
        request.Path.Value switch
        {
            "/.well-known/openid-configuration" => Results.Json(
                new
                {
                    issuer = Issuer,
                    authorization_endpoint = Issuer + "/authorize",
                    token_endpoint = Issuer + "/token",
                    userinfo_endpoint = Issuer + "/user",
                    jwks_uri = Issuer + "/keys",
                }
            ),
            "/keys" => ListKeys(key.ExportParameters(includePrivateParameters: false)),
            "/authorize" => Authorize(request.Query),
            "/token" => IssueToken(await request.ReadFormAsync()),
            "/user" when DomainOwnerClaim is not null => Results.Json(new { sub = User.Subject, email = User.Email }),
            "/user" => Results.Json(
                new
                {
                    sub = User.Subject,
                    email = User.Email,
                    email_verified = User.IsVerified,
                    name = "Ida Provider",
                }
            ),
            _ => Results.NotFound(),
        };

    private static IResult ListKeys(RSAParameters key)
    {
        var (n, e) = (Base64Url.EncodeToString(key.Modulus), Base64Url.EncodeToString(key.Exponent));
        return Results.Json(
            new
            {
                keys = new[]
                {
                    new
                    {
                        kty = "RSA",
                        kid = "1",
                        n,
                        e,
                    },
                },
            }
        );
    }

    private IResult Authorize(IQueryCollection query)
    {
        var code = Guid.NewGuid().ToString("N");
        codes[code] = (query["nonce"]!, query["code_challenge"]!);
        return Results.Redirect($"{query["redirect_uri"]}?code={code}&state={query["state"]}");
    }

    private IResult IssueToken(IFormCollection form)
    {
        var challenge = Base64Url.EncodeToString(SHA256.HashData(Encoding.ASCII.GetBytes($"{form["code_verifier"]}")));
        if (
            !codes.TryRemove(form["code"]!, out var asked)
            || asked.Challenge != challenge
            || form["client_secret"] != ClientSecret
        )
            return Results.BadRequest(new { error = "invalid_grant" });
        var now = DateTimeOffset.UtcNow.ToUnixTimeSeconds();
        var claims = new Dictionary<string, object>
        {
            ["iss"] = Issuer,
            ["aud"] = ClientId,
            ["sub"] = User.Subject,
            ["nonce"] = asked.Nonce,
            ["iat"] = now,
            ["exp"] = now + 600,
        };
        if (DomainOwnerClaim is not null)
            (claims["email"], claims["xms_edov"]) = (User.Email, DomainOwnerClaim);
        var content = $"{Encode(new { alg = "RS256", kid = "1" })}.{Encode(claims)}";
        var signature = key.SignData(
            Encoding.ASCII.GetBytes(content),
            HashAlgorithmName.SHA256,
            RSASignaturePadding.Pkcs1
        );
        var token = $"{content}.{Base64Url.EncodeToString(signature)}";
        return Results.Json(
            new
            {
                id_token = token,
                access_token = "access",
                token_type = "Bearer",
            }
        );
    }
}
