/** VitePress's default theme, with the system's fonts: its own style sheet for fonts names another host. */
import theme from "vitepress/theme-without-fonts";
import "../../generated/colours.css";
import "./style.css";

export default theme;
