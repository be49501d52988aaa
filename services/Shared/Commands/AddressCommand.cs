using System.CommandLine;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;

namespace Broadsheet.Commands;

/// <summary><c>broadsheet address</c>: tells and decides whether the site has moved or is a copy.</summary>
internal static class AddressCommand
{
    public const string Endpoint = "/api/site/address";

    public static Command Create() =>
        new Command("address", "Show or say whether this is the real site or a copy; list or forget former addresses")
        {
            CreateAnswer("moved", "This site has moved here: send what has waited. Stop the old site first"),
            CreateAnswer("copy", "This is a copy: send nothing to readers, partners or other services"),
            CreateForget(),
        }.WithAction(async (site, parsed, cancellation) => Print(await site.GetAsync(Endpoint, cancellation), parsed));

    private static Command CreateAnswer(string name, string description) =>
        new Command(name, description).WithAction(
            async (site, parsed, cancellation) =>
                Print(await site.PostAsync($"{Endpoint}/{name}", null, cancellation), parsed)
        );

    private static Command CreateForget()
    {
        var url = new Argument<string>("URL") { Description = "The former address, such as https://old.example" };
        return new Command("forget", "Give up a former address: stop redirecting it, and leave links to it as written")
        {
            url,
        }.WithAction(
            async (site, parsed, cancellation) =>
            {
                using var body = JsonContent.Create(new { url = parsed.GetValue(url) });
                return Print(await site.PostAsync($"{Endpoint}/forget", body, cancellation), parsed);
            }
        );
    }

    private static int Print(JsonNode response, ParseResult parsed)
    {
        if (parsed.GetValue(GlobalOptions.Json))
        {
            Output.WriteJson(response);
            return 0;
        }

        var report = response.Deserialize<AddressReport>(JsonDefaults.Options)!;
        Console.WriteLine(report.Describe());
        Console.WriteLine($"Former addresses: {string.Join(", ", report.FormerAddresses.DefaultIfEmpty("none"))}");
        return 0;
    }
}
