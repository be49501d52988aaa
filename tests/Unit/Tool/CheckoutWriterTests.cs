using Broadsheet.Commands;
using Broadsheet.Tests.Unit.Rules;
using Xunit;

namespace Broadsheet.Tests.Unit.Tool;

public sealed class CheckoutWriterTests
{
    [Theory]
    [InlineData("broadsheet doctor says what to do.", "./broadsheet doctor says what to do.")]
    [InlineData("See broadsheet --help.", "See ./broadsheet --help.")]
    [InlineData(
        "Run broadsheet keys add and broadsheet keys remove.",
        "Run ./broadsheet keys add and ./broadsheet keys remove."
    )]
    public void A_hint_names_the_script_of_the_checkout(string hint, string expected) =>
        Assert.Equal(expected + Environment.NewLine, Print(hint));

    [Theory]
    [InlineData("Run ./broadsheet doctor.")]
    [InlineData("The backup to /home/ann/broadsheet failed.")]
    [InlineData("The theme broadsheet has no such file.")]
    [InlineData("The broadsheet imports nothing.")]
    public void Other_uses_of_the_name_stay(string text) => Assert.Equal(text + Environment.NewLine, Print(text));

    [Theory]
    [InlineData("/src/news", false, "./broadsheet")]
    [InlineData("/home/ann", false, "'/src/news/broadsheet'")]
    [InlineData(null, true, "dotnet run --no-build --project deploy/AllInOne --")]
    public void The_command_fits_the_shell_and_its_folder(string? shellFolder, bool isWindows, string expected) =>
        Assert.Equal(expected, CheckoutWriter.GetProgram("/src/news", shellFolder, isWindows));

    // The call is compiled only in Debug, so the end-to-end tests of a Release build cannot see it.
    [Theory]
    [InlineData("deploy/AllInOne/Program.cs")]
    [InlineData("deploy/Tool/Program.cs")]
    public void Both_programs_of_a_checkout_rewrite_their_hints(string program) =>
        Assert.Contains(
            "CheckoutWriter.Install(args);",
            File.ReadAllLines(Path.Combine(ProjectReferenceTests.RepositoryRoot, program))
        );

    private static string Print(string text)
    {
        using var console = new StringWriter();
        using var writer = new CheckoutWriter(console, "./broadsheet");
        writer.WriteLine(text);
        return console.ToString();
    }
}
