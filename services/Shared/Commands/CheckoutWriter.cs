using System.Diagnostics;
using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Commands.Discovery;
using Broadsheet.Contracts;

namespace Broadsheet.Commands;

/// <summary>
/// Rewrites hints such as "broadsheet doctor" for a checkout, where no program of that name is installed.
/// </summary>
public sealed partial class CheckoutWriter(TextWriter console, string program) : TextWriter
{
    private static readonly string[] Commands = [.. ToolCommands.ListNames(), "--help"];

    public override Encoding Encoding => console.Encoding;

    /// <summary>Applies to the console and the log of a Debug build, which <c>dotnet run</c> starts.</summary>
    [Conditional("DEBUG")]
    public static void Install(string[] args)
    {
        if (LocalSite.FindCheckout() is not { } checkout)
            return;
        // dotnet run changes the working folder of a site, but not the shell's variable.
        var program = GetProgram(checkout, Environment.GetEnvironmentVariable("PWD"), OperatingSystem.IsWindows());
        Console.SetError(new CheckoutWriter(Console.Error, program));
        if (!args.Contains("--json"))
            Console.SetOut(new CheckoutWriter(Console.Out, program));
    }

    internal static string GetProgram(string checkout, string? shellFolder, bool isWindows)
    {
        // Windows cannot run the script, nor replace the files of a running site.
        if (isWindows)
            return "dotnet run --no-build --project deploy/AllInOne --";
        return shellFolder == checkout ? "./broadsheet" : $"'{checkout}/broadsheet'";
    }

    public override void Write(char value) => console.Write(value);

    public override void Write(string? value) =>
        console.Write(
            Hint().Replace(value ?? "", hint => Commands.Contains(hint.Groups[1].Value) ? program : hint.Value)
        );

    [GeneratedRegex(@"(?<![\w./\\-])broadsheet(?= ([a-z-]{1,20}))", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Hint();
}
