using System.CommandLine;
using System.Text.Json.Nodes;

namespace Broadsheet.Commands;

/// <summary><c>broadsheet config</c>: prints the settings of the running site without secrets.</summary>
internal static class ConfigCommand
{
    public static Command Create() =>
        new Command("config", "Print the settings of the running site without secrets").WithAction(
            async (site, parsed, cancellation) =>
            {
                var settings = (JsonObject)await site.GetAsync("/api/status/settings", cancellation);
                if (parsed.GetValue(GlobalOptions.Json))
                    Output.WriteJson(settings);
                else
                    foreach (var (name, value) in settings)
                        Console.WriteLine($"{name.Replace(":", "__", StringComparison.Ordinal)}={value}");
                return 0;
            }
        );
}
