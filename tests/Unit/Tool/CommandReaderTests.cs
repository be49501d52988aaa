using System.CommandLine;
using System.CommandLine.Parsing;
using Broadsheet.Commands;
using Broadsheet.Commands.Parsing;
using Xunit;

namespace Broadsheet.Tests.Unit.Tool;

/// <summary>Reads command lines with the real commands. Their actions only record that they were reached.</summary>
public sealed class CommandReaderTests
{
    private readonly Command root = ToolCommands.CreateRoot();
    private readonly List<ParseResult> actions = [];

    public CommandReaderTests()
    {
        foreach (var command in root.ListCommands().Where(command => command.Action is not null))
            command.SetAction(actions.Add);
    }

    [Fact]
    public async Task No_command_acts_with_an_unknown_option_in_any_position()
    {
        var commands = root.ListCommands().Where(command => command.Action is not null).ToList();
        // The server reads the arguments of serve.
        commands.RemoveAll(command => command.Name == ToolCommands.Serve);
        Assert.True(commands.Count > 25);
        foreach (var words in commands.SelectMany(ListValidLines))
        {
            var valid = await RunAsync(words);
            Assert.True(valid.ExitCode == 0 && actions.Count == 1, $"{string.Join(' ', words)}: {valid.Error}");
            actions.Clear();
            foreach (var line in AddUnknownOption(words))
            {
                var result = await RunAsync(line);
                Assert.True(result.ExitCode == 2 && actions.Count == 0, string.Join(' ', line));
                Assert.Equal("", result.Output);
            }
        }
    }

    [Fact]
    public async Task The_word_help_works_in_any_position_of_every_command()
    {
        foreach (var command in root.ListCommands())
        {
            var path = ListWords(command);
            var expected = await RunAsync([.. path, "--help"]);
            Assert.Contains(command.Description![..15], expected.Output);
            for (var position = 0; position <= path.Length; position++)
                Assert.Equal(expected, await RunAsync([.. path[..position], "help", .. path[position..]]));
        }
        Assert.Empty(actions);
    }

    [Theory]
    [InlineData("keys add partner --scope read help")]
    [InlineData("people invite --section Sport help")]
    [InlineData("backup folder --bogus -h")]
    [InlineData("export --format --help")]
    [InlineData("keys /?")]
    public async Task Help_is_given_for_an_unfinished_command(string line)
    {
        var result = await RunAsync(line.Split(' '));
        Assert.Equal(0, result.ExitCode);
        Assert.Contains("Usage:", result.Output);
        Assert.Empty(actions);
    }

    [Theory]
    [InlineData("stauts", "Unknown command “stauts”. Did you mean “status”? See broadsheet --help.")]
    [InlineData("help stauts", "Did you mean “status”?")]
    [InlineData("version", "Did you mean “--version”?")]
    [InlineData("address moevd", "Did you mean “moved”? See broadsheet address --help.")]
    [InlineData("backup lsit folder", "Did you mean “list”?")]
    [InlineData("backup --list", "Did you mean “list”?")]
    [InlineData("export --wxr", "Did you mean “--format wxr”?")]
    [InlineData("keys add --read-only", "Did you mean “--scope read”?")]
    [InlineData("status --kye=secret", "Unknown option “--kye”. Did you mean “--key”?")]
    [InlineData("status --colour", "Unknown option “--colour”. See")]
    [InlineData("keys add -partner", "Put -- before")]
    [InlineData("keys add sports desk", "Unexpected argument “desk”.")]
    [InlineData("keys add --scope read write", "Required argument 'NAME' missing")]
    [InlineData("people invite --section a b --section c d", "Required argument 'EMAIL' missing")]
    [InlineData("backup --full=yes", "--full takes no value")]
    [InlineData("backup --keep 2 list folder", "Unknown option “--keep”.")]
    [InlineData("import a.xml --failed --dry-run", "--failed needs a value.")]
    [InlineData("import @no-such-file", "no-such-file")]
    public async Task A_wrong_line_is_explained_and_does_nothing(string line, string error)
    {
        var result = await RunAsync(line.Split(' '));
        Assert.Equal(2, result.ExitCode);
        Assert.Contains(error, result.Error);
        Assert.Empty(actions);
    }

    [Theory]
    [InlineData("keys add partner --scope read write", "add NAME=partner --scope=read,write")]
    [InlineData("keys add partner --scope=read later --scope kill", "add NAME=partner --scope=read,later,kill")]
    [InlineData("keys add --scope read partner", "add NAME=partner --scope=read")]
    [InlineData("keys add --section a b --scope read partner", "add NAME=partner --section=a,b --scope=read")]
    [InlineData("--scope read write keys add partner", "add NAME=partner --scope=read,write")]
    [InlineData("keys add read --scope read", "add NAME=read --scope=read")]
    [InlineData("keys add --scope read -- -partner", "add NAME=-partner --scope=read")]
    [InlineData("keys add partner --section help help", "add NAME=partner --section=help,help")]
    [InlineData("people invite --section Sport a@example.org", "invite EMAIL=a@example.org --section=Sport")]
    [InlineData("--keep:2 backup --full folder", "backup TARGET=folder --keep=2 --full=")]
    [InlineData("backup -- help", "backup TARGET=help")]
    [InlineData("backup -- list", "backup TARGET=list")]
    [InlineData("backup s3://bucket/a", "backup TARGET=s3://bucket/a")]
    [InlineData("export -", "export FILE=-")]
    [InlineData("import a --download false b -- --c @d", "import PATH=a,b,--c,@d --download=false")]
    [InlineData(
        "import --failed=--a --journal -b --media import c",
        "import PATH=c --failed=--a --journal=-b --media=import"
    )]
    [InlineData("--key -abc status --to=http://a:1/?b=c", "status --key=-abc --to=http://a:1/?b=c")]
    [InlineData("status --key --x7Yz --data status --json=true", "status --key=--x7Yz --Data=status --json=true")]
    [InlineData("status --key  --json", "status --key= --json=")]
    public async Task Options_and_arguments_are_understood_in_any_order_and_spelling(string line, string expected)
    {
        var result = await RunAsync(line.Split(' '));
        Assert.Equal("", result.Error);
        Assert.Equal(expected, Describe(Assert.Single(actions)));
    }

    [Fact]
    public async Task The_words_of_a_response_file_are_checked_too()
    {
        var file = Path.GetTempFileName();
        try
        {
            await File.WriteAllTextAsync(file, "add \"sports desk\"\n--scope read");
            await RunAsync(["keys", "@" + file]);
            Assert.Equal("add NAME=sports desk --scope=read", Describe(Assert.Single(actions)));
            await File.WriteAllTextAsync(file, "add --read-only");
            Assert.Equal(2, (await RunAsync(["keys", "@" + file])).ExitCode);
        }
        finally
        {
            File.Delete(file);
        }
    }

    [Theory]
    [InlineData("--scope read keys add partner", true)]
    [InlineData("--verbose status", true)]
    [InlineData("help keys", true)]
    [InlineData("import serve", true)]
    [InlineData("stauts --to http://a", true)]
    [InlineData("--Data status", false)]
    [InlineData("serve status", false)]
    [InlineData("help serve", false)]
    public void A_command_is_told_from_the_servers_settings(string line, bool isCommand)
    {
        var args = line.Split(' ');
        var words = Broadsheet.Hosting.Settings.ServerArguments.Read(args).Words;
        Assert.Equal(isCommand, ToolCommands.IsCommand(words, args));
    }

    private static string[] ListWords(Command command) => [.. command.ListPath().Skip(1).Select(step => step.Name)];

    // The command with its arguments, and then with each of its options in turn.
    private static IEnumerable<string[]> ListValidLines(Command command)
    {
        var path = ListWords(command);
        var arguments = command.Arguments.Select(ChooseValue).ToList();
        yield return [.. path, .. arguments];
        foreach (var option in command.ListOptions().Where(option => option.Action is null))
        {
            string[] given = option.IsFlag() ? [option.Name] : [option.Name, ChooseValue(option)];
            // A validator may allow only one of the argument and the option.
            var isExclusive = command.Validators.Count > 0 && !option.Recursive;
            yield return isExclusive ? [.. path, .. given] : [.. path, .. arguments, .. given];
        }
    }

    private static string ChooseValue(Symbol symbol) =>
        symbol.GetCompletions(System.CommandLine.Completions.CompletionContext.Empty).FirstOrDefault()?.Label ?? "1";

    // The option is put before, between and after the words, and in the place of each.
    private static IEnumerable<string[]> AddUnknownOption(string[] words)
    {
        foreach (var unknown in new[] { "--bogus", "--bogus=1", "-b" })
        {
            yield return [.. words, unknown];
            for (var position = 0; position < words.Length; position++)
            {
                // A value may begin with one dash, as a key does.
                if (unknown == "-b" && position > 0 && words[position - 1].StartsWith('-'))
                    continue;
                yield return [.. words[..position], unknown, .. words[position..]];
                yield return [.. words[..position], unknown, .. words[(position + 1)..]];
            }
        }
    }

    private static string Describe(ParseResult parsed)
    {
        var command = parsed.CommandResult.Command;
        var arguments = command.Arguments.Select(argument => Describe(argument.Name, parsed.GetResult(argument)));
        var options = parsed
            .Tokens.Where(token => token.Type == TokenType.Option)
            .Select(token => command.ListOptions().Single(option => option.HasName(token.Value)))
            .Distinct()
            .Select(option => Describe(option.Name, parsed.GetResult(option)));
        return string.Join(' ', [command.Name, .. arguments, .. options]);
    }

    private static string Describe(string name, SymbolResult? result) =>
        $"{name}={string.Join(',', result?.Tokens ?? [])}";

    private async Task<(int ExitCode, string Output, string Error)> RunAsync(string[] words)
    {
        using var output = new StringWriter();
        using var error = new StringWriter();
        var console = new InvocationConfiguration { Output = output, Error = error };
        var exitCode = await ToolCommands.RunAsync(root, words, console).WaitAsync(TimeSpan.FromSeconds(30));
        return (exitCode, output.ToString(), error.ToString());
    }
}
