using System.Text.Encodings.Web;
using Fluid;
using Fluid.Ast.BinaryExpressions;

namespace Broadsheet.Rendering.Templates;

/// <summary>A parsed Liquid file, which puts its path into the message of every failure.</summary>
internal sealed class TemplateFile
{
    private static readonly FluidParser Parser = new(
        new()
        {
            AllowLiquidTag = true,
            TrackStatementLocations = true,
            MaxRecursionDepth = 100,
        }
    )
    {
        RegisteredOperators =
        {
            ["contains"] = (text, sought) => new ContainsBinaryExpression(new SearchedText(text, sought), sought),
        },
    };

    private readonly string source;

    /// <exception cref="TemplateException">The text has a syntax error.</exception>
    public TemplateFile(string path, string text)
    {
        Path = path;
        source = string.Join('\n', text.TrimEnd().Split('\n').Select(Compact));
        try
        {
            Syntax = Parser.Parse(source) ?? throw new ParseException("This is not Liquid.");
        }
        catch (ParseException exception)
        {
            // The parser appends a column, which does not count the indentation.
            var message = exception.Message.Split(" at (")[0];
            throw new TemplateException($"{Locate(exception.Position?.Offset ?? 0)}: {message}", exception);
        }
    }

    public string Path { get; }

    public IFluidTemplate Syntax { get; }

    /// <summary>The path and the line of a statement's offset.</summary>
    public string Locate(int offset) =>
        $"{Path}:{1 + source.AsSpan(0, Math.Clamp(offset, 0, source.Length)).Count('\n')}";

    public void Write(IFluidOutput output, TextEncoder encoder, TemplateContext context)
    {
        try
        {
            // Nothing in a template waits, so the task is complete.
            Syntax.RenderAsync(output, encoder, context).AsTask().GetAwaiter().GetResult();
        }
        catch (OperationCanceledException exception)
        {
            throw new TemplateException($"{Path}: the page takes too long. Do less in its loops.", exception);
        }
        catch (Exception exception) when (exception is not TemplateException)
        {
            throw new TemplateException($"{Path}: {exception.Message}", exception);
        }
    }

    // Indentation, and the line break after a tag on a line of its own, would only make pages larger.
    private static string Compact(string line)
    {
        line = line.TrimStart(' ', '\t').TrimEnd('\r');
        var isTag =
            line.LastIndexOf("{%", StringComparison.Ordinal) == 0 && line.EndsWith(" %}", StringComparison.Ordinal);
        return isTag && line[2] != '-' ? line[..^2] + "-%}" : line;
    }
}
