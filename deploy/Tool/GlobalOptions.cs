using System.CommandLine;

namespace Broadsheet.Tool;

/// <summary>Options that every command has.</summary>
internal static class GlobalOptions
{
    public static readonly Option<string> Address = new("--to")
    {
        Description = "URL of the site; also from BROADSHEET_SITE",
        HelpName = "URL",
        Recursive = true,
        DefaultValueFactory = _ => Environment.GetEnvironmentVariable("BROADSHEET_SITE") ?? "http://localhost:8080",
    };

    public static readonly Option<string?> Key = new("--key")
    {
        Description = "API key; also from BROADSHEET_KEY or the file api-key in the data folder",
        HelpName = "KEY",
        Recursive = true,
    };

    public static readonly Option<bool> Json = new("--json") { Description = "Print JSON", Recursive = true };
}
