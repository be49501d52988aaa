// The reference of the benchmark "view": Kestrel with its defaults, no middleware and no log, which sends recorded
// responses from memory.
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;

if (args is not [var urls, var folder])
{
    Console.WriteLine("Usage: Broadsheet.Bench.EmptyKestrel URLS FOLDER. Started by tests/bench/run view.");
    return args is ["--help" or "-h"] ? 0 : 2;
}
var responses = JsonSerializer
    .Deserialize<Dictionary<string, Dictionary<string, string>>>(File.ReadAllText(folder + "/headers.json"))!
    .ToDictionary(
        file => file.Key,
        file => (Headers: file.Value.ToArray(), Body: File.ReadAllBytes(folder + file.Key))
    );
var certificate = X509Certificate2.CreateFromPemFile(folder + "/certificate.pem", folder + "/key.pem");

var builder = WebApplication.CreateEmptyBuilder(new());
builder
    .WebHost.UseKestrel(kestrel =>
    {
        kestrel.AddServerHeader = false;
        kestrel.ConfigureHttpsDefaults(https => https.ServerCertificate = certificate);
    })
    .UseUrls(urls);
var app = builder.Build();
app.Run(async context =>
{
    var (headers, body) = responses[context.Request.Path.Value!];
    foreach (var (name, value) in headers)
        context.Response.Headers[name] = value;
    context.Response.ContentLength = body.Length;
    await context.Response.BodyWriter.WriteAsync(body);
});
app.Run();
return 0;
