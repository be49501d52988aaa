using System.Text.Encodings.Web;
using Fluid;

namespace Broadsheet.Rendering.Templates;

/// <summary>
/// Hands the tag <c>render</c> to the running <see cref="TemplateRenderer"/>. Fluid thus reads no file itself, and all
/// themes can share one set of options.
/// </summary>
internal sealed class PartialLoader : ITemplateFileProvider, ITemplateCache
{
    private static readonly TemplateSourceInfo Unread = new(default, _ => new(Stream.Null));

    public ValueTask<TemplateSourceInfo> GetFileInfoAsync(
        string subpath,
        TemplateContext context,
        CancellationToken cancellationToken
    ) => new(Unread);

    public bool TryGetTemplate(string subpath, DateTimeOffset lastModified, out IFluidTemplate template)
    {
        template = new Reference(subpath);
        return true;
    }

    public void SetTemplate(string subpath, DateTimeOffset lastModified, IFluidTemplate template) =>
        throw new NotSupportedException();

    // Lives for one page.
    private sealed class Reference(string name) : IFluidTemplate
    {
        private TemplateFile? file;

        public ValueTask RenderAsync(IFluidOutput output, TextEncoder encoder, TemplateContext context)
        {
            file ??= ((TemplateRenderer)context).FindPartial(name)
                ?? throw new FluidException($"there is no partial '{name}'.");
            file.Write(output, encoder, context);
            return ValueTask.CompletedTask;
        }
    }
}
